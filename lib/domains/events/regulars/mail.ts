import { publishedEvents } from '#domains/events/rules-status'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { formatEventTime } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { getRejoinPageData, rejoinToken } from './rejoin-link.ts'
import type { Regular } from './store-dates.ts'

function listEventsWithSeat({ seriesId, personId }: Regular) {
  return db().event.findMany({
    where: {
      seriesId,
      ...publishedEvents,
      startsAt: { gt: new Date() },
      rsvps: { some: { personId, status: 'going' } },
    },
    orderBy: { startsAt: 'asc' },
  })
}

export const regularMails: Pick<MailTemplates, 'regular-ended'> = {
  // It never says that they were absent: they may have come without being checked in.
  'regular-ended': async (regular, email) => {
    const token = rejoinToken(regular, email)
    const page = await getRejoinPageData(token)
    if (!page || page.isRegular) return null

    const site = await getSite()
    const dates = (await listEventsWithSeat(regular)).map((event) =>
      formatEventTime({ ...event, hasTime: event.startTime !== null }, site.hourCycle),
    )
    return renderMail(
      `${t('Still want a seat every time?')} (${isolateBidi(page.name)})`,
      site,
      [
        { text: t('People are waiting for seats, so we’ve stopped saving you one by default. You’re always welcome.') },
        ...dates.map((date) => ({ text: t('You keep your seat for {date}.', { date }) })),
        { link: { label: t('Save me a seat every time'), url: env().siteUrl + paths.rejoinSeries(token) } },
        { small: t('This link works for 90 days.') },
      ],
      t('You got this email because you asked for a seat at every event of this series.'),
    )
  },
}
