import type { JoinBarrier } from './rules.ts'

/** Why someone cannot join the meeting, in a sentence. */
export const joinBarrierMessages: Readonly<Record<JoinBarrier, string>> = {
  'event-canceled': 'This event is canceled.',
  over: 'This event is over.',
  canceled: 'Your RSVP is canceled, so you can’t join this event.',
  unapproved: 'An organizer still has to approve your RSVP. We’ll email you.',
  waitlisted: 'You’re on the waitlist. If a seat opens up for you, we’ll email you.',
  'in-person': 'Your seat is in person, so there’s nothing to join online.',
  early: 'The meeting isn’t open yet.',
  'no-address': 'An organizer still has to add the meeting. Try again in a few minutes.',
}
