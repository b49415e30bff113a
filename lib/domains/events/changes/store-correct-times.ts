import { enqueueMessageJob } from '#domains/events/messages/store'
import type { Instants, StoredTimes } from '#domains/events/rules-corrected-times'
import { offersEndMs } from '#domains/events/seats-and-waitlist/rules'
import { sqlInterval } from '#domains/events/store'
import { db, type Tx } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { notify } from '#lib/realtime/notify-and-listen'

/** Stores this version, and locks it until commit. False if a newer one is stored. */
export async function claimNewestZoneRules(tx: Tx, version: string): Promise<boolean> {
  const count = await tx.$executeRaw`
    INSERT INTO "ZoneRules" AS stored ("version") VALUES (${version})
    ON CONFLICT ("id") DO UPDATE SET "version" = excluded."version" WHERE stored."version" <= excluded."version" COLLATE "C"`
  return count === 1
}

export function listEventTimes(): Promise<(StoredTimes & Pick<Event, 'id' | 'seriesId'>)[]> {
  return db().$queryRaw`
    SELECT "id", "seriesId", "date", "startTime", "endTime", "timeZone", "startsAt", "endsAt" FROM "Event"`
}

export function lockEvents(tx: Tx, ids: string[]): Promise<Event[]> {
  return tx.$queryRaw`SELECT * FROM "Event" WHERE "id" = ANY(${ids}::uuid[]) ORDER BY "id" FOR NO KEY UPDATE`
}

/** The revision stays, so that a form that is open can still be saved. */
export async function saveCorrectedInstants(tx: Tx, event: Event, instants: Instants, now: Date): Promise<Event> {
  const where = { id: event.id }
  const cancelledAs = correctedCancelledAs(event, instants)
  const data = { ...instants, ...(cancelledAs && { cancelledAs }), sequence: { increment: 1 }, updatedAt: now }
  const saved = await tx.event.update({ where, data })
  await notify(tx, 'quorum_board', event.id)

  // At a new end, the trigger forgets how long a past meeting ran over.
  const endedAsPlanned = +event.overAt === +event.endsAt
  return endedAsPlanned ? saved : tx.event.update({ where, data: { overAt: event.overAt } })
}

/** A time that was edited after the cancellation is still news to guests, so the one that they know stays. */
function correctedCancelledAs(event: Event, instants: Instants): Record<string, string> | null {
  if (!event.cancelledAs) return null

  const known = { ...(event.cancelledAs as Record<keyof Instants, string>) }
  for (const field of ['startsAt', 'endsAt'] as const)
    if (Date.parse(known[field]) === +event[field]) known[field] = instants[field].toISOString()
  return known
}

/** A reminder is recorded as the start that it stated, and would be sent again for a later one. */
export async function shiftSentReminders(tx: Tx, before: Event, after: Event): Promise<void> {
  const shift = sqlInterval(+after.startsAt - +before.startsAt)
  await tx.$executeRaw`
    UPDATE "Rsvp" SET "weekReminder" = "weekReminder" + ${shift}, "dayReminder" = "dayReminder" + ${shift},
      "hourReminder" = "hourReminder" + ${shift}
     WHERE "eventId" = ${after.id}::uuid AND coalesce("weekReminder", "dayReminder", "hourReminder") IS NOT NULL`
}

/**
 * Moves the messages that haven't begun to go out, also those that came due while the site was down. Send now stores `sendAt`
 * equal to `updatedAt`, so such a message isn't moved. Nor is a draft, whose `sendAt` is null.
 */
export async function shiftScheduledMessages(tx: Tx, before: Event, after: Event): Promise<void> {
  const shifted = await tx.$queryRaw<{ id: string; sendAt: Date }[]>`
    UPDATE "GuestMessage" SET "sendAt" = "sendAt" + ${sqlInterval(+after.startsAt - +before.startsAt)}
     WHERE "eventId" = ${after.id}::uuid AND "sendAt" <> "updatedAt" AND "reached" IS NULL AND "finishedAt" IS NULL
    RETURNING "id", "sendAt"`

  for (const { id, sendAt } of shifted) await enqueueMessageJob(tx, id, sendAt)
}

/** An offer that lasts until two hours before the start has promised a seat. With a later start, it would expire instead. */
export async function extendPromisedOffers(tx: Tx, before: Event, after: Event): Promise<void> {
  const from = new Date(+before.startsAt - offersEndMs)
  const to = new Date(+after.startsAt - offersEndMs)
  if (to <= from) return

  await tx.rsvp.updateMany({ where: { eventId: after.id, offeredUntil: from }, data: { offeredUntil: to } })
  await replaceInstantInMails(tx, after.id, { field: 'until', from, to })
}

/**
 * Replaces an instant in the payloads of an event's emails, at any depth. Otherwise a waiting email about an edit would
 * report a move, one with an offer would be dropped, and people with a role would be reminded twice.
 */
export async function replaceInstantInMails(
  tx: Tx,
  eventId: string,
  { field, from, to }: { field: 'startsAt' | 'endsAt' | 'until'; from: Date; to: Date },
): Promise<void> {
  // PostgreSQL prints jsonb with a space after each colon.
  const asJson = (at: Date) => `"${field}": "${at.toISOString()}"`
  await tx.$executeRaw`
    UPDATE "OutgoingMail" m SET "payload" = replace(m."payload"::text, ${asJson(from)}, ${asJson(to)})::jsonb
     WHERE (m."sentAt" IS NULL OR m."kind" = 'role-reminder') AND strpos(m."payload"::text, ${asJson(from)}) > 0
       AND (strpos(m."payload"::text, ${eventId}) > 0 OR EXISTS (
         SELECT FROM jsonb_path_query(m."payload", '$.**.rsvpId') found JOIN "Rsvp" r ON r."id" = (found #>> '{}')::uuid
          WHERE r."eventId" = ${eventId}::uuid))`
}

/** Renews the invites that were up to date before the correction. `updateOrganizerCalendars` sends the others anyway. */
export function renewOrganizerInvites(tx: Tx, { id, sequence, startsAt, endsAt }: Event) {
  return tx.organizerInvite.updateManyAndReturn({
    where: { eventId: id, eventSequence: sequence - 1 },
    data: { sequence: { increment: 1 }, eventSequence: sequence, startsAt, endsAt },
    include: { person: { select: { email: true } } },
  })
}
