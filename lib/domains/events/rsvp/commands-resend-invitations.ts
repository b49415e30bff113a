import { markOrganizerInvitesOutdated } from '#domains/events/reminders/commands-organizers'
import { nextCalendarSequence } from '#domains/events/rules'
import { guestState } from '#domains/events/rules-guest-state'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { listActiveRsvpEventIds, setCalendarSequences } from '#domains/events/seats-and-waitlist/store-rsvps'
import { findRsvp } from '#domains/events/store'
import { enqueueMail } from '#domains/mail/outbox'
import { wasRsvpEmailSentTo } from '#domains/people/account/email-change'
import { lockPerson } from '#domains/people/person/store'
import { type Tx, transaction } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'

/**
 * The job `renew-invitations`. Links and calendar entries stop working when a guest changes their email address, so the new
 * address gets an email for each upcoming event. Idempotent.
 */
export async function resendInvitationsToNewEmail(personId: string): Promise<void> {
  await transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    if (!person) return
    for (const eventId of await listActiveRsvpEventIds(tx, personId))
      await resendInvitationToNewEmail(tx, eventId, person)
    await markOrganizerInvitesOutdated(tx, personId)
  })
}

async function resendInvitationToNewEmail(tx: Tx, eventId: string, person: Person): Promise<void> {
  const to = person.email
  const seats = await lockSeats(tx, eventId)
  const rsvp = await findRsvp(tx, eventId, person.id)
  if (seats?.event.status !== 'published' || !rsvp || (await wasRsvpEmailSentTo(tx, to, rsvp))) return
  // A series regular who wasn't emailed yet needs no new link: their first email is still to come.
  if (rsvp.invitationDue && rsvp.sequence < 0) return
  const rsvpId = rsvp.id
  const state = guestState(rsvp, person)
  if (state === 'offered' && rsvp.offeredUntil)
    await enqueueMail(tx, { kind: 'seat-offered', to, payload: { rsvpId, until: rsvp.offeredUntil.toISOString() } })
  else if (state === 'waitlisted' || state === 'to-approve')
    await enqueueMail(tx, { kind: 'rsvp-waitlisted', to, payload: { rsvpId } })
  else if (state === 'going') {
    const sequence = nextCalendarSequence(rsvp.sequence, seats.event.sequence)
    await setCalendarSequences(tx, [{ id: rsvpId, sequence }])
    await enqueueMail(tx, { kind: 'rsvp-confirmed', to, payload: { rsvpId, sequence } })
  }
}
