import { type Tx, transaction } from '../../db/client.ts'
import type { Person } from '../../db/generated/client.ts'
import { enqueueMail } from '../../mail/outbox.ts'
import { wasInvited } from '../../people/address/store.ts'
import { lockPerson } from '../../people/store.ts'
import { guestState } from '../guests/rules.ts'
import { nextSequence } from '../rules.ts'
import { listExpectedAt, setSequences } from '../seats/store-rsvps.ts'
import { findRsvp, lockSeats } from '../store.ts'

/**
 * The job `renew-invitations`. Links and calendar entries stop working when a guest changes their email address, so the new
 * address gets an email for each upcoming event. Idempotent.
 */
export async function renewInvitations(personId: string): Promise<void> {
  await transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    if (!person) return
    for (const eventId of await listExpectedAt(tx, personId)) await renew(tx, eventId, person)
  })
}

async function renew(tx: Tx, eventId: string, person: Person): Promise<void> {
  const to = person.email
  const seats = await lockSeats(tx, eventId)
  const rsvp = await findRsvp(tx, eventId, person.id)
  if (seats?.event.status !== 'published' || !rsvp || (await wasInvited(tx, to, rsvp))) return
  // A regular gets their first email later, shortly before the event.
  if (rsvp.invitationDue && rsvp.sequence < 0) return
  const rsvpId = rsvp.id
  const state = guestState(rsvp, person)
  if (state === 'offered' && rsvp.offeredUntil)
    await enqueueMail(tx, { kind: 'seat-offered', to, payload: { rsvpId, until: rsvp.offeredUntil.toISOString() } })
  else if (state === 'waitlisted' || state === 'to-approve')
    await enqueueMail(tx, { kind: 'rsvp-waitlisted', to, payload: { rsvpId } })
  else if (state === 'going') {
    const sequence = nextSequence(rsvp.sequence, seats.event.sequence)
    await setSequences(tx, [{ id: rsvpId, sequence }])
    await enqueueMail(tx, { kind: 'rsvp-confirmed', to, payload: { rsvpId, sequence } })
  }
}
