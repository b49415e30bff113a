import { fillFreeSeatsFromWaitlist } from '#domains/events/seats-and-waitlist/commands'
import type { Tx } from '#lib/db/client'
import type { Rsvp } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'

/**
 * Deletes an RSVP without an email. Webhooks hear of a cancellation, and the seat goes to the waitlist. The caller must
 * lock the Person and Event rows.
 */
export async function deleteLockedRsvp(
  tx: Tx,
  { id, eventId, personId, mode, plusOnes }: Rsvp,
  now: Date,
): Promise<void> {
  await tx.rsvp.delete({ where: { id } })
  await enqueueJob(tx, 'tell-webhooks', {
    kind: 'rsvp.changed',
    subjectId: id,
    status: 'cancelled',
    at: now.toISOString(),
    messageId: `msg_${newId().replaceAll('-', '')}`,
    deleted: { eventId, personId, mode, plusOnes },
  })
  await fillFreeSeatsFromWaitlist(tx, eventId)
}
