import { awaitsApprovalSql } from '#domains/events/store-guest-state-sql'
import { enqueueMails } from '#domains/mail/outbox'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { getSite } from '#domains/site/queries'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db, type Tx, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { enqueueJob } from '#lib/jobs/queue'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { rsvpCountText } from './view.ts'

/** RSVPs that arrive within this many ms are reported in one email. */
const batchWindowMs = 10 * minuteMs

/** Schedules the email that asks organizers to approve RSVPs. Further RSVPs until then share that email. */
export async function scheduleApprovalMail(tx: Tx, now: Date): Promise<void> {
  const runAt = new Date(now.getTime() + batchWindowMs)
  await enqueueJob(tx, 'ask-approval', {}, { key: 'approval', runAt, keepsTime: true })
}

/** Runs the job `ask-approval`: emails all organizers, unless no RSVP waits for approval anymore. */
export async function queueApprovalMails(): Promise<void> {
  if ((await listPendingApprovals()).length === 0) return
  await transaction(async (tx) => {
    const organizers = await listOrganizerEmails(tx)
    await enqueueMails(
      tx,
      organizers.map((to) => ({ kind: 'approval-needed', to, payload: {} })),
    )
  })
}

/** The email that tells organizers which events have RSVPs to approve. It contains no guest's name. */
export const approvalMails: Pick<MailTemplates, 'approval-needed'> = {
  'approval-needed': async () => {
    const [first, ...others] = await listPendingApprovals()
    if (!first) return null
    const site = await getSite()
    const guestListUrl = (id: string) => env().siteUrl + paths.organizeGuests(id)
    const all = others.reduce((sum, { count }) => sum + count, first.count)
    const subject = t('{count, plural, one {# RSVP to approve} other {# RSVPs to approve}}', { count: all })
    const text = t(
      '{count, plural, one {Someone is waiting for your approval.} other {# people are waiting for your approval.}}',
      { count: all },
    )
    if (others.length === 0)
      return renderMail(
        withLabel(subject, isolateBidi(first.title)),
        site,
        [{ text }, { link: { label: t('Review and approve'), url: guestListUrl(first.id) } }],
        organizerFooter(),
      )
    return renderMail(
      subject,
      site,
      [
        { text },
        ...[first, ...others].map(({ id, title, count }) => ({
          text: `${withLabel(isolateBidi(title), rsvpCountText(count))}.`,
          links: [{ label: t('Review and approve'), url: guestListUrl(id) }],
        })),
      ],
      organizerFooter(),
    )
  },
}

/** `count` is that of the RSVPs. `people` includes their plus-ones. */
type PendingApprovals = { id: string; title: string; count: number; people: number }

/** The upcoming events with RSVPs that an organizer still has to approve, soonest first. */
async function listPendingApprovals(): Promise<PendingApprovals[]> {
  return db().$queryRaw<PendingApprovals[]>`
    SELECT e."id", e."title", count(*)::int AS "count", sum(1 + r."plusOnes")::int AS "people"
      FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
     WHERE ${awaitsApprovalSql('r')} AND event_is_published_and_upcoming(e, clock_timestamp())
     GROUP BY e."id" ORDER BY e."startsAt", e."id"`
}

/** How many people wait for approval, by the id of their event. Empty for everyone but organizers. */
export async function getApprovalCounts(actor: Actor): Promise<ReadonlyMap<string, number>> {
  return new Map(isOrganizer(actor) ? (await listPendingApprovals()).map(({ id, people }) => [id, people]) : [])
}
