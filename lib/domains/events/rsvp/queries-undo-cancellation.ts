import { getsNotesAfterNo } from '#domains/events/invitations/store-cant-make-it'
import { rolesToRestore } from '#domains/events/roles/store'
import { statusAfterUndo } from '#domains/events/seats-and-waitlist/rules'
import { readSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import type { EventPageView } from '#domains/events/view'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Rsvp } from '#lib/db/generated/client'
import type { UndoView } from './view-undo-cancellation.ts'

/** The seat and roles that a guest gets back by undoing their cancellation. Null unless they canceled it themselves. */
export async function previewCancellationUndo(rsvp: Rsvp): Promise<UndoView | null> {
  if (rsvp.status !== 'cancelled' || rsvp.cancelledFrom === null) return null
  const seats = await readSeats(db(), rsvp.eventId)
  if (!seats) return null
  const from = rsvp.awaitsApproval ? 'approval' : rsvp.cancelledFrom === 'waitlisted' ? 'waitlist' : 'seat'
  const seat = statusAfterUndo(seats, rsvp) === 'going'
  const roles = seat || from !== 'seat' ? await rolesToRestore(db(), seats.event, rsvp) : []
  const { email } = await db().person.findUniqueOrThrow({ where: { id: rsvp.personId } })
  const getsNotes = await getsNotesAfterNo(db(), rsvp.eventId, email)

  // Leave out the moderator role: undo makes the guest only a volunteer again, whom an organizer must still accept.
  return { from, seat, roles: roles.filter((role) => role !== 'moderator'), getsNotes }
}

/** What the actor gets back if they undo their cancellation. Null if they have not canceled, or an organizer did. */
export async function getMyUndoCancelPreview(
  actor: Actor,
  event: Pick<EventPageView, 'id' | 'mine'>,
): Promise<UndoView | null> {
  if (actor.kind !== 'member' || event.mine?.state !== 'cancelled') return null
  const rsvp = await findRsvp(db(), event.id, actor.id)
  return rsvp && previewCancellationUndo(rsvp)
}
