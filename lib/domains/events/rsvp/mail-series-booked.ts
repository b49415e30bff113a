import { eventMailSubjectOf } from '#domains/events/mail-parts/mail'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { getUndoSeriesPageData, undoSeriesToken } from './undo-series-booking.ts'

export const seriesMails: Pick<MailTemplates, 'series-booked'> = {
  'series-booked': async ({ seriesId, personId, bookedAt }, email) => {
    const token = undoSeriesToken({ seriesId, personId, email, bookedAt: new Date(bookedAt) })
    const booking = await getUndoSeriesPageData(token)
    if (!booking?.canUndo) return null

    return renderMail(
      eventMailSubjectOf(t('A seat every time'), { title: booking.name }),
      await getSite(),
      [
        { text: t('We’ll save you a seat at every event of this series, and email you before each one.') },
        { text: t('If a date is full, you join its waitlist.') },
        { text: t('Not you, or changed your mind? Undo gives those seats back.') },
        { link: { label: t('Undo'), url: env().siteUrl + paths.undoSeries(token) } },
        { small: t('This link works for 90 days.') },
      ],
      t('You got this email because someone asked for this with a link that we sent you.'),
    )
  },
}
