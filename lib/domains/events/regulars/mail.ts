import { publishedEvents } from '#domains/events/rules-status'
import type { MailTemplates, RenderedMail } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, renderMail } from '#domains/mail/render-html-and-text'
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

/** The seats that a former regular keeps, and the button to rejoin. Null if they have rejoined, or no longer can. */
async function readRejoinOffer(regular: Regular, email: string): Promise<{ name: string; blocks: MailBlock[] } | null> {
  const token = rejoinToken(regular, email)
  const page = await getRejoinPageData(token)
  if (!page || page.isRegular) return null

  const { hourCycle } = await getSite()
  const dates = (await listEventsWithSeat(regular)).map((event) =>
    formatEventTime({ ...event, hasTime: event.startTime !== null }, hourCycle),
  )
  return {
    name: isolateBidi(page.name),
    blocks: [
      ...dates.map((date) => ({ text: t('You keep your seat for {date}.', { date }) })),
      { link: { label: t('Save me a seat every time'), url: env().siteUrl + paths.rejoinSeries(token) } },
    ],
  }
}

async function renderFormerRegularMail(subject: string, blocks: MailBlock[]): Promise<RenderedMail> {
  return renderMail(
    subject,
    await getSite(),
    [...blocks, { small: t('This link works for 90 days.') }],
    t('You got this email because you asked for a seat at every event of this series.'),
  )
}

export const regularMails: Pick<MailTemplates, 'regular-ended' | 'regular-unsubscribed'> = {
  // It never says that they were absent: they may have come without being checked in.
  'regular-ended': async (regular, email) => {
    const offer = await readRejoinOffer(regular, email)
    if (!offer) return null

    return renderFormerRegularMail(`${t('Still want a seat every time?')} (${offer.name})`, [
      { text: t('People are waiting for seats, so we’ve stopped saving you one by default. You’re always welcome.') },
      ...offer.blocks,
    ])
  },

  'regular-unsubscribed': async ({ personId, seriesIds }, email) => {
    const blocks: MailBlock[] = []
    for (const seriesId of seriesIds) {
      const offer = await readRejoinOffer({ seriesId, personId }, email)
      if (offer)
        blocks.push(
          { text: t('You unsubscribed, so we no longer save you a seat at every {series}.', { series: offer.name }) },
          ...offer.blocks,
        )
    }

    return blocks.length > 0 ? renderFormerRegularMail(t('We’ve stopped saving you seats'), blocks) : null
  },
}
