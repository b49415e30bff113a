import { seriesName } from '#domains/events/recurrence/rules-titles'
import { findSeries } from '#domains/events/recurrence/store'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { stillMeetingToken } from './still-meeting-link.ts'
import { quietSeriesText } from './view.ts'

export const quietSeriesMails: Pick<MailTemplates, 'series-quiet'> = {
  'series-quiet': async ({ seriesId }, email) => {
    const series = await findSeries(seriesId)
    const organizer = await db().person.findFirst({ where: { email, role: 'organizer', removedAt: null } })
    if (!series?.quietSince || !organizer) return null

    const url = env().siteUrl + paths.stillMeeting(stillMeetingToken(seriesId, series.quietSince, organizer))
    return renderMail(
      `${t('Are you still meeting?')} (${isolateBidi(seriesName(series.title))})`,
      await getSite(),
      [
        { text: quietSeriesText() },
        { link: { label: t('Carry on or take a break'), url } },
        { small: t('This link works without signing in, so don’t forward it. We won’t ask again.') },
      ],
      organizerFooter(),
    )
  },
}
