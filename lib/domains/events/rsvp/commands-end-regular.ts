import { hasRegularLeft } from '#domains/events/regulars/rules'
import { hasSavedAnswers } from '#domains/events/regulars/rules-earlier-answers'
import { isRegular, listUpcomingEventIds, removeRegular } from '#domains/events/regulars/store'
import { listDatesOfRegular, listRegularsToCheck, type Regular } from '#domains/events/regulars/store-dates'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import { enqueueMail } from '#domains/mail/outbox'
import { lockPerson } from '#domains/people/person/store'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { log } from '#lib/log'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { deleteLockedRsvp } from './commands-delete.ts'

/** Ends being a regular of these series. They keep the seats that they were told of. The caller must lock the person. */
export async function endBeingRegular(tx: Tx, personId: string, seriesIds: readonly string[]): Promise<void> {
  const now = await readDatabaseTime(tx)
  const eventIds: string[] = []
  for (const seriesId of seriesIds) {
    await removeRegular(tx, seriesId, personId)
    eventIds.push(...(await listUpcomingEventIds(tx, seriesId, now)))
  }

  // Locking in id order avoids deadlocks.
  for (const eventId of eventIds.sort()) await deleteUnannouncedSeat(tx, eventId, personId)
}

/** A regular gets seats long before their emails, which would still come. A seat that they have acted on stays. */
async function deleteUnannouncedSeat(tx: Tx, eventId: string, personId: string): Promise<void> {
  const seats = await lockSeats(tx, eventId)
  const rsvp = seats && (await findRsvp(tx, eventId, personId))
  if (!rsvp?.invitationDue || rsvp.sequence >= 0 || rsvp.status === 'cancelled' || !seats) return

  const where = { eventId, personId }
  const hasRole = (await tx.eventRole.count({ where })) + (await tx.eventModerator.count({ where })) > 0
  if (!hasRole && !hasSavedAnswers(rsvp) && rsvp.plusOnes === 0) await deleteLockedRsvp(tx, rsvp, seats.now)
}

/** Sends no email. Idempotent. */
export async function endRegularAsOrganizer(actor: Actor, { seriesId, personId }: Regular): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can stop saving seats for someone.'))

  return transaction(async (tx) => {
    await lockPerson(tx, personId)
    if (!(await isRegular(tx, seriesId, personId))) return ok(null)

    await endBeingRegular(tx, personId, [seriesId])
    await recordAuditEntry(tx, actor, { act: 'regular-ended', subject: 'person', subjectId: personId })
    return ok(null)
  })
}

/** Stops saving seats for regulars who no longer come, and emails them. Idempotent, also with two workers. */
export async function endRegularsWhoLeft(): Promise<void> {
  // A failure must not stop the reminders, which the same job sends next. The next run tries again.
  for (const regular of await listRegularsToCheck(db()))
    await transaction((tx) => endIfLeft(tx, regular)).catch((err: unknown) =>
      log().error({ err, seriesId: regular.seriesId }, 'could not check whether a regular has left'),
    )
}

async function endIfLeft(tx: Tx, regular: Regular): Promise<void> {
  const person = await lockPerson(tx, regular.personId)
  const since = (await tx.seriesRegular.findFirst({ where: regular }))?.createdAt
  if (!person || !since) return
  if (!hasRegularLeft(await listDatesOfRegular(tx, regular), since, await readDatabaseTime(tx))) return

  await endBeingRegular(tx, person.id, [regular.seriesId])
  await enqueueMail(tx, { kind: 'regular-ended', to: person.email, payload: regular })
}
