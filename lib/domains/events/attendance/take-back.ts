import type { Tx } from '#lib/db/client'
import type { Rsvp } from '#lib/db/generated/client'
import { enqueueJob } from '#lib/jobs/queue'
import { setCheckIn } from './store.ts'

/**
 * Takes back that a guest took part, if an organizer removes them, or they cancel before the start. Their check-in and their
 * use of the board count from the time that Join opens, when they may still be at home. Coming back returns only the seat.
 */
export async function takeBackAttendance(
  tx: Tx,
  { eventId: boardId, personId, participantId, cameAt }: Rsvp,
  { event, now }: { event: { startsAt: Date }; now: Date },
  { byDesk }: { byDesk?: true },
): Promise<void> {
  if (now >= event.startsAt && !byDesk) return

  if (cameAt) await setCheckIn(tx, boardId, personId, null)

  const asGuest = participantId ? [{ id: participantId, personId: null }] : []
  const where = { boardId, OR: [{ personId }, ...asGuest] }
  for (const { id } of await tx.participant.findMany({ where, select: { id: true } }))
    await enqueueJob(tx, 'guest-withdrew', { boardId, participantId: id, at: now.toISOString() })
}
