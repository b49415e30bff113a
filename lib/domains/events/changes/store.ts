import { hasAttendance, peopleMet } from '#domains/events/attendance/store'
import { unscheduleMessage } from '#domains/events/messages/store'
import { listWaitingMessages } from '#domains/events/messages/store-waiting'
import { listRoleRecipients } from '#domains/events/roles/store'
import { mergeEditedQuestions, questionsOf } from '#domains/events/rules-rsvp-questions'
import { isPublishedEvent } from '#domains/events/rules-status'
import { listActiveRsvps } from '#domains/events/seats-and-waitlist/store-rsvps'
import { listModeratorEmails } from '#domains/events/store'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { asPrismaJson } from '#lib/db/json'
import { notify } from '#lib/realtime/notify-and-listen'
import { type Change, statusAfterChange } from './rules.ts'
import type { ChangeContext, EventVersion, RoleHolder } from './rules-input-types.ts'
import { listInviteesWithoutRsvp, readDependentRecordKinds } from './store-dependent-records.ts'

/** Everyone with a role at an event, also moderators who have not signed in yet. */
async function listAllRoleHolders(tx: Tx, eventId: string): Promise<RoleHolder[]> {
  const moderators = (await listModeratorEmails(tx, eventId)).map((email) => ({ email, role: 'moderator' as const }))
  return [...moderators, ...(await listRoleRecipients(tx, eventId))]
}

export async function readChangeContext(tx: Tx, change: Change, now: Date): Promise<ChangeContext> {
  const { event, row, removal } = change
  const eventId = event.id
  const { startsAt, endsAt } = row ?? event
  const isPublished = isPublishedEvent({ status: statusAfterChange(change) })
  type Facts = Pick<
    ChangeContext,
    | 'overAt'
    | 'walkIns'
    | 'hasAttendance'
    | 'peopleMet'
    | 'hasNotes'
    | 'knownPlaces'
    | 'webhookKinds'
    | 'rsvpPageSubjects'
  >
  const [facts] = await tx.$queryRaw<[Facts]>`
    SELECT event_over_at((SELECT e FROM "Event" e WHERE e."id" = ${eventId}::uuid),
        ${startsAt}::timestamptz, ${endsAt}::timestamptz, ${isPublished}::boolean) AS "overAt",
      (SELECT count(*)::int FROM "WalkIn" WHERE "eventId" = ${eventId}::uuid) AS "walkIns",
      (SELECT ${hasAttendance} FROM "Event" e WHERE e."id" = ${eventId}::uuid) AS "hasAttendance",
      (SELECT ${peopleMet} FROM "Event" e WHERE e."id" = ${eventId}::uuid) AS "peopleMet",
      event_has_published_notes(${eventId}::uuid) AS "hasNotes",
      ARRAY(SELECT "place" FROM "Venue" WHERE "place" IN (${event.place}, ${row?.place ?? null})
               AND ("directions" <> '' OR "doorCode" IS NOT NULL OR "photoId" IS NOT NULL)) AS "knownPlaces",
      ARRAY(SELECT "subject" FROM "GuestMessage" WHERE "eventId" = ${eventId}::uuid AND "onRsvpPage" ORDER BY "subject") AS "rsvpPageSubjects",
      ARRAY(SELECT DISTINCT unnest("kinds") FROM "Webhook" WHERE "stoppedAt" IS NULL) AS "webhookKinds"`
  const messages = await tx.guestMessage.findMany({
    where: { eventId, ...scheduled },
    select: { id: true, subject: true, sendAt: true },
    orderBy: { sendAt: 'asc' },
  })
  return {
    ...facts,
    now,
    rsvpPageSubjects: now < facts.overAt ? facts.rsvpPageSubjects : [],
    messages,
    waitingMessages: await listWaitingMessages(tx, eventId),
    guests: await listActiveRsvps(tx, eventId),
    roleHolders: await listAllRoleHolders(tx, eventId),
    invited: removal ? [] : await listInviteesWithoutRsvp(tx, eventId),
    dependencies: (removal && (await readDependentRecordKinds(tx, [eventId])).get(eventId)) ?? [],
  }
}

const scheduled = { sendAt: { not: null }, reached: null, finishedAt: null }

/** Turns scheduled messages back into drafts, except those whose sending has started. */
export async function unscheduleMessages(tx: Tx, messages: readonly { id: string }[]): Promise<void> {
  for (const { id } of messages) await unscheduleMessage(tx, id)
}

export async function clearRsvpPageMessages(tx: Tx, eventId: string): Promise<void> {
  await tx.guestMessage.updateMany({ where: { eventId, onRsvpPage: true }, data: { onRsvpPage: false } })
}

/** Saves a change to an event and notifies its board's open connections. The caller must hold the Event lock. */
export async function saveEventChange(tx: Tx, { event, row }: Change, after: EventVersion, now: Date): Promise<void> {
  const { id, status, skippedFrom, skippedForBreak, sequence, cancelReason, cancelledAs } = after
  const fields = row && {
    ...row,
    summaryTree: asPrismaJson(row.summaryTree),
    questionList: mergeEditedQuestions(questionsOf(event), row.questions),
  }
  const statusFields = {
    status,
    skippedFrom,
    skippedForBreak,
    sequence,
    cancelReason,
    cancelledAs: cancelledAs ?? Prisma.DbNull,
  }
  await tx.event.update({
    where: { id },
    data: { ...fields, ...statusFields, revision: { increment: 1 }, updatedAt: now },
  })
  await notify(tx, 'quorum_board', id)
}

export async function deleteEvent(tx: Tx, eventId: string): Promise<void> {
  await tx.event.deleteMany({ where: { id: eventId } })
  await notify(tx, 'quorum_board', eventId)
}

/** Deletes these RSVPs without an email. Only for guests who were never notified of them. */
export async function deleteRsvpsSilently(tx: Tx, ids: readonly string[]): Promise<void> {
  await tx.rsvp.deleteMany({ where: { id: { in: [...ids] } } })
}

export async function moveToWaitlistEnd(tx: Tx, ids: readonly string[], now: Date): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Rsvp" r SET "status" = 'waitlisted', "queuedAt" = ${now}::timestamptz + n.place * interval '1 microsecond'
      FROM unnest(${[...ids]}::uuid[]) WITH ORDINALITY AS n(id, place) WHERE r."id" = n.id`
}

/** Marks these seated guests to get another calendar invitation shortly before the event, if it starts after `startsAfter`. */
export async function scheduleCalendarInvitations(tx: Tx, ids: readonly string[], startsAfter: Date): Promise<void> {
  const where = { id: { in: [...ids] }, status: 'going' as const, event: { startsAt: { gt: startsAfter } } }
  await tx.rsvp.updateMany({ where, data: { invitationDue: true } })
}

/** Counts by kind the emails about an event that were dropped because they were out of date at sending time. */
export async function countOutdatedMails(tx: Tx, eventId: string): Promise<{ kind: string; count: number }[]> {
  // `rsvp-link` emails aren't counted: they are also dropped for another reason, when the address has no RSVP.
  return tx.$queryRaw`
    SELECT m."kind", count(*)::int AS "count" FROM "OutgoingMail" m
     WHERE m."droppedAt" IS NOT NULL AND m."attempts" > 0 AND m."kind" <> 'rsvp-link'
       AND coalesce(m."payload"->>'eventId', m."payload"->>'messageId', m."payload"->>'rsvpId', m."payload"->>'requestId') IN (
         SELECT ${eventId}::text
         UNION ALL SELECT "id"::text FROM "Rsvp" WHERE "eventId" = ${eventId}::uuid
         UNION ALL SELECT "id"::text FROM "RsvpRequest" WHERE "eventId" = ${eventId}::uuid
         UNION ALL SELECT "id"::text FROM "GuestMessage" WHERE "eventId" = ${eventId}::uuid)
     GROUP BY m."kind" ORDER BY m."kind"`
}
