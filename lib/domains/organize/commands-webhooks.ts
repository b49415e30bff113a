import { eventUrl } from '#domains/events/calendar/queries'
import { getPublicEventById } from '#domains/events/lists/queries'
import { guestState, type RsvpState } from '#domains/events/rules-guest-state'
import { seatsTakenLabel } from '#domains/events/seats-and-waitlist/view'
import { toPublicEvent } from '#domains/events/view'
import { getSite } from '#domains/site/queries'
import { webhookBody } from '#domains/site/webhooks/rules'
import { addDeliveries } from '#domains/site/webhooks/store'
import { db, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import type { Tasks } from '#lib/jobs/queue'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { formatEventTime } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

type WebhookJob = Tasks['tell-webhooks']

const rsvpHeadlines = perLanguage(
  (): Record<RsvpState, string> => ({
    going: t('Someone has a seat'),
    offered: t('Someone was offered a seat'),
    waitlisted: t('Someone joined the waitlist'),
    'to-approve': t('Someone is waiting for approval'),
    cancelled: t('Someone canceled'),
    declined: t('An RSVP was declined'),
    removed: t('A guest was removed'),
    blocked: t('A guest was removed'),
  }),
)

/**
 * Runs the job `tell-webhooks`, which is enqueued in the transaction of the change that it reports. Queues a message
 * without guests' names for each subscribed webhook, unless the event is a draft again.
 */
export async function queueWebhookDeliveries({
  kind,
  subjectId,
  status,
  detail,
  deleted,
  at,
  messageId,
}: WebhookJob): Promise<void> {
  const stored = kind === 'rsvp.changed' ? await findRsvpForWebhook(subjectId) : null
  const rsvp = stored ?? deleted
  const page = await getPublicEventById(rsvp?.eventId ?? subjectId)
  if (!page) return
  const { hourCycle } = await getSite()
  const event = { ...toPublicEvent(page), url: eventUrl(page) }
  const [data, text] = ((): [object, string] => {
    if (kind === 'notes.published') {
      const url = env().siteUrl + paths.notes(page.slug)
      return [{ event, notes: { url } }, `${t('The notes are up: {title}', { title: page.title })}\n${url}`]
    }
    if (rsvp && status) {
      // If the RSVP has changed again since the job was enqueued, fall back to the status in the job's payload.
      const state = stored?.status === status ? guestState(stored, stored.person) : (status as RsvpState)
      const summary = detail ? t('Someone changed their RSVP') : rsvpHeadlines()[state]
      const { personId, mode, plusOnes } = rsvp
      const change = { id: subjectId, personId, status, state, mode, plusOnes }
      return [{ event, rsvp: change }, `${withLabel(summary, page.title)}\n${seatsTakenLabel(page)}\n${event.url}`]
    }
    const times = { ...page, startsAt: new Date(page.startsAt), endsAt: new Date(page.endsAt) }
    const headline =
      kind === 'event.published' ? t('New event') : page.status === 'cancelled' ? t('Canceled') : t('Updated')
    return [{ event }, `${withLabel(headline, page.title)}\n${formatEventTime(times, hourCycle)}\n${event.url}`]
  })()
  const body = webhookBody(kind, at, data, text)
  await transaction((tx) => addDeliveries(tx, { messageId, kind, body }))
}

/** An RSVP without name or email address; null if it was deleted. */
function findRsvpForWebhook(id: string) {
  return db().rsvp.findUnique({ where: { id }, include: { person: { select: { removedAt: true } } } })
}
