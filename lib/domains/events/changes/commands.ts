import { clearCheckIns } from '#domains/events/attendance/store'
import { findUnusedEventSlug } from '#domains/events/commands-slugs'
import { lockAnnouncement } from '#domains/events/invitations/store'
import { clearDeclines } from '#domains/events/invitations/store-cant-make-it'
import { dropWaitingMessageMails } from '#domains/events/messages/store-waiting'
import { enqueueThankYouJob } from '#domains/events/notes-recipients/store-schedule'
import { enqueueSeatRegulars } from '#domains/events/regulars/commands'
import { setEventOwner } from '#domains/events/roles/store-organizers'
import { seatSpeakers } from '#domains/events/roles/volunteer-offers'
import { reminderTimes } from '#domains/events/rules-reminders'
import {
  approveRsvps,
  fillFreeSeatsFromWaitlist,
  type QueueMails,
  sendSeatOffers,
} from '#domains/events/seats-and-waitlist/commands'
import { offersEndMs } from '#domains/events/seats-and-waitlist/rules'
import { cancelAllModeSwitches, setDefaultSeatMode } from '#domains/events/seats-and-waitlist/store-rsvp-updates'
import { offerSeats, setCalendarSequences } from '#domains/events/seats-and-waitlist/store-rsvps'
import { changeSlug } from '#domains/events/store-slugs'
import { copyVenue } from '#domains/events/venue/store'
import { enqueueListMails, enqueueMails, type UnlimitedMail } from '#domains/mail/outbox'
import type { MailPart } from '#domains/mail/payload-and-template-types'
import { pauseReleaseOfMails } from '#domains/mail/store-held'
import { type Actor, isOwnEmail } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { tellChatsOfChanges } from './commands-chat-news.ts'
import { replaceHeldChanges } from './commands-held-changes.ts'
import { type Change, type Consequences, consequencesOf } from './rules.ts'
import type { Choices } from './schema.ts'
import * as store from './store.ts'

/** With thousands of guests, applying changes on a small server exceeds the default timeout. */
export const longTransaction = { timeout: 60_000 }

/** Computes the consequences of a change without writing anything. `actor` is null for a job. */
export async function computeChangeConsequences(
  tx: Tx,
  actor: Actor | null,
  change: Change,
  now: Date,
  choices?: Choices,
): Promise<Consequences> {
  const situation = await store.readChangeContext(tx, change, now)
  const roleHolders = situation.roleHolders.filter(({ email }) => !actor || !isOwnEmail(actor, email))
  return consequencesOf(change, { ...situation, roleHolders }, choices)
}

/**
 * Saves changes to events, with their consequences. The caller must hold the Event locks. This is the only function
 * that changes an event's fields or status, or deletes it; only lib/domains/events/roles/commands-with.ts also changes `with`,
 * and `correctEventTimes` its instants.
 * A change whose plan has a `refusal` is skipped. Each person gets one email, even if several of their events change.
 */
export async function applyChanges(
  tx: Tx,
  actor: Actor | null,
  changes: readonly Change[],
  choices: Choices = {},
): Promise<Consequences[]> {
  // Someone whose invitation is held gets no email about the change, so theirs must not leave with the old date.
  await pauseReleaseOfMails(tx)

  const now = await readDatabaseTime(tx)
  const mails: (readonly UnlimitedMail[])[] = []
  const done: Consequences[] = []
  for (const change of changes.toSorted((one, other) => +one.event.startsAt - +other.event.startsAt)) {
    // Pause the job that queues invitations until commit, or it could keep inviting people to the old date.
    if (choices.emailInvited !== false) await lockAnnouncement(tx, change.event.id)
    const plan = await computeChangeConsequences(tx, actor, change, now, choices)
    done.push(plan)
    if (plan.refusal) continue
    if (plan.deletion) {
      await store.deleteEvent(tx, change.event.id)
      continue
    }
    await store.saveEventChange(tx, change, plan.after, now)
    if (plan.becomesOpen && plan.before.status === 'draft' && !plan.before.skippedFrom)
      await setEventOwner(tx, change.event.id, actor)
    await applyConsequences(tx, plan, now, async (more) => void mails.push(more))
    // Skipping or restoring a date is logged for the series, not for the event.
    if (actor && !plan.isSilent && plan.before.skippedFrom === plan.after.skippedFrom)
      await recordChangeInAuditLog(tx, actor, plan)
  }
  mails.push(deletionMails(done))
  const all = changes.length > 1 ? await mergeMailsByRecipient(tx, mails.flat(), now) : mails.flat()
  const { toList = [], personal = [] } = Object.groupBy(all, (mail) => (isForSubscriber(mail) ? 'toList' : 'personal'))
  await enqueueMails(tx, personal)
  await enqueueListMails(tx, toList)

  if (actor) await tellChatsOfChanges(tx, done)
  return done
}

const isForSubscriber = ({ kind, payload }: MailPart): boolean =>
  kind === 'series-changed' ? payload.parts.every(isForSubscriber) : kind === 'invitation-changed'

/** The emails about deleted events: one per recipient, listing all the titles. */
function deletionMails(plans: readonly Consequences[]): UnlimitedMail[] {
  const deletions = plans
    .filter(({ deletion, refusal }) => deletion && !refusal)
    .flatMap(({ notices, before: { title } }) => notices.map(({ mail: { to } }) => ({ to, title })))
  return [...Map.groupBy(deletions, ({ to }) => to)].map(([to, events]) => ({
    kind: 'event-deleted',
    to,
    payload: { title: [...new Set(events.map(({ title }) => title))].join(', ') },
  }))
}

async function applyConsequences(tx: Tx, plan: Consequences, now: Date, queueMails: QueueMails): Promise<void> {
  const { before, after, notices, seats, place, thanksAt } = plan
  const eventId = after.id
  if (before.date !== after.date || before.title !== after.title)
    await changeSlug(tx, before, await findUnusedEventSlug(tx, eventId, after))
  if (plan.clearsAttendance) {
    await enqueueJob(tx, 'event-put-off', { eventId })
    await clearCheckIns(tx, eventId)
  }
  if (plan.clearsDeclines) await clearDeclines(tx, eventId)
  if (place?.isSame) await copyVenue(tx, place.from, place.to)

  await setCalendarSequences(
    tx,
    notices.flatMap(({ rsvp }) => rsvp ?? []),
  )
  const mails = notices.map(({ mail }) => mail)
  await queueMails(await replaceHeldChanges(tx, eventId, mails))

  if (after.separateSeats && !before.separateSeats)
    await setDefaultSeatMode(tx, eventId, before.mode === 'online' ? 'online' : 'in-person')
  if (before.separateSeats && !after.separateSeats) await cancelAllModeSwitches(tx, eventId)
  if (plan.rsvpsToDelete.length > 0) await store.deleteRsvpsSilently(tx, plan.rsvpsToDelete)
  if (seats.requeued.length > 0) await store.moveToWaitlistEnd(tx, seats.requeued, now)
  if (seats.withdrawn.length > 0) await offerSeats(tx, seats.withdrawn, null)
  if (seats.withNewDeadline.length > 0)
    await sendSeatOffers(tx, seats.withNewDeadline, new Date(+after.startsAt - offersEndMs), queueMails)
  if (plan.becomesOpen) await seatSpeakers(tx, eventId)
  if (before.approves && !after.approves) await approveRsvps(tx, eventId, undefined, queueMails)
  await fillFreeSeatsFromWaitlist(tx, eventId, [], { post: queueMails })
  if (plan.becomesOpen && after.seriesId) await enqueueSeatRegulars(tx, eventId)

  // Reminders need no update: their job computes their times from the event's start.
  if (plan.stoppedMessages.length > 0) await store.unscheduleMessages(tx, plan.stoppedMessages)
  for (const { id } of plan.droppedMessages) await dropWaitingMessageMails(tx, id)
  if (plan.clearsRsvpPageMessages) await store.clearRsvpPageMessages(tx, eventId)
  if (thanksAt) await enqueueThankYouJob(tx, eventId, thanksAt)
  // The webhook `event.published` is enqueued by a database trigger, not here.
  if (plan.webhook === 'event.changed') await enqueueChangedWebhook(tx, after, now)
}

/** Sends `event.changed` to programs, but not to chats. */
export function enqueueChangedWebhook(tx: Tx, event: Pick<Event, 'id' | 'status'>, now: Date): Promise<void> {
  const fact = { kind: 'event.changed', subjectId: event.id, status: event.status, at: now.toISOString() }
  return enqueueJob(tx, 'tell-webhooks', { ...fact, skipsChats: true, messageId: `msg_${newId()}` })
}

function recordChangeInAuditLog(tx: Tx, actor: Actor, { before, after, changes }: Consequences): Promise<void> {
  const about = { subject: 'event', subjectId: after.id } as const
  if (before.status === after.status)
    return recordAuditEntry(tx, actor, {
      act: 'event-edited',
      ...about,
      detail: { moved: changes.some((what) => what !== 'title') },
    })
  const acts = { draft: 'event-withdrawn', published: 'event-published', cancelled: 'event-cancelled' } as const
  return recordAuditEntry(tx, actor, {
    act: before.status === 'cancelled' ? 'event-restored' : acts[after.status],
    ...about,
  })
}

/**
 * Merges each recipient's emails into one. A calendar app may read only the first attachment of a merged email, so each
 * further calendar invitation is also scheduled to be sent alone, shortly before its event.
 */
export async function mergeMailsByRecipient(
  tx: Tx,
  mails: readonly UnlimitedMail[],
  now: Date,
): Promise<UnlimitedMail[]> {
  const byRecipient = [...Map.groupBy(mails, ({ to }) => to)]
  const later = byRecipient.flatMap(([, parts]) =>
    parts.flatMap(({ payload }) => ('sequence' in payload && 'rsvpId' in payload ? [payload.rsvpId] : [])).slice(1),
  )
  await store.scheduleCalendarInvitations(tx, later, new Date(+now + reminderTimes.week.from))
  return byRecipient.flatMap(([to, parts]): UnlimitedMail[] =>
    parts.length === 1
      ? parts
      : [{ kind: 'series-changed', to, payload: { parts: parts.map(({ to: _to, ...part }) => part) } }],
  )
}
