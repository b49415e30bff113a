import { nextCalendarSequence } from '#domains/events/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { setCalendarSequences } from '#domains/events/seats-and-waitlist/store-rsvps'
import type { UnlimitedMail } from '#domains/mail/outbox'
import { enqueueMails } from '#domains/mail/outbox'
import { transaction } from '#lib/db/client'
import { dequeueDueInvitations, listEventsWithDueInvitations } from './store-calendar.ts'

/** Sends the delayed invitations that are due, in place of the reminder a week before. Idempotent. */
export async function sendDueCalendarInvitations(): Promise<void> {
  for (const eventId of await listEventsWithDueInvitations()) await sendDueCalendarInvitationsOf(eventId)
}

export async function sendDueCalendarInvitationsOf(eventId: string): Promise<void> {
  await transaction(async (tx) => {
    const seats = await lockSeats(tx, eventId)
    if (seats?.event.status !== 'published') return

    const due = (await dequeueDueInvitations(tx, eventId)).map((rsvp) => ({
      ...rsvp,
      why: rsvp.sequence < 0 ? ({ regular: true } as const) : {},
      sequence: rsvp.status === 'going' ? nextCalendarSequence(rsvp.sequence, seats.event.sequence) : rsvp.sequence,
    }))
    await setCalendarSequences(tx, due)

    const remindsOf = seats.event.startsAt.toISOString()
    const mails = due.map(
      ({ id: rsvpId, person: { email: to }, status, sequence, why }): UnlimitedMail =>
        status === 'going'
          ? { kind: 'rsvp-confirmed', to, payload: { rsvpId, sequence, remindsOf, ...why } }
          : { kind: 'rsvp-waitlisted', to, payload: { rsvpId, ...why } },
    )
    await enqueueMails(tx, mails, { bulk: true })
  })
}
