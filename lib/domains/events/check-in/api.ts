import { z } from 'zod'
import { rsvpStates } from '#domains/events/rules-guest-state'
import { eventParams } from '#domains/events/schema'
import { operation } from '#lib/http/handler/api-operation'
import { checkInBody, walkInBody } from './schema.ts'

const hostRefusals = { 401: ['sign-in-first'], 403: ['organizers-only'] } as const

export const readDoor = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/check-in',
  tag: 'organizing',
  access: 'moderators-and-hosts',
  summary: 'Lists the guests of an event and says who is here.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.strictObject({
      guests: z.array(
        z.strictObject({
          personId: z.uuid(),
          name: z.string(),
          email: z.string().nullable().describe('Null unless you are an organizer.'),
          status: z.enum(['going', 'waitlisted', 'cancelled']),
          state: z.enum(rsvpStates),
          plusOnes: z.int().min(0),
          plusOnesHere: z.int().min(0).describe('How many of the plus-ones are checked in with the guest.'),
          came: z.boolean().describe('Whether the guest is here: they are checked in, or took part on the board.'),
          checkedIn: z
            .boolean()
            .describe('Whether the guest was checked in, or used their personal link. Only this can be taken back.'),
          online: z.boolean().describe('Whether the guest joined the online meeting by their personal link.'),
          seatOnline: z.boolean().describe('Whether the guest has an online seat, at an event with separate seats.'),
          walkIn: z
            .boolean()
            .describe('Whether the guest came without an RSVP. Undoing the check-in removes such a guest.'),
        }),
      ),
      total: z
        .int()
        .min(0)
        .nullable()
        .describe('How many people came so far, with or without an RSVP. Null if no one was counted.'),
    }),
  },
  refusals: { ...hostRefusals, 404: ['no-such-event'] },
})

export const checkInGuest = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/check-in',
  tag: 'organizing',
  access: 'moderators-and-hosts',
  summary:
    'Checks a guest in, or takes that back. A guest who took part on the board stays here. Only organizers can check in someone who is unapproved, declined or removed, and no one a blocked person. Sending it again changes nothing.',
  byToken: true,
  params: eventParams,
  body: checkInBody,
  examples: [{ personId: '4f9d8f52-0a4c-4a3e-9d43-6a2b8f6f1c11', came: true }],
  answers: { 200: z.null() },
  refusals: { ...hostRefusals, 403: ['organizers-only', 'removed'], 404: ['no-such-event', 'no-such-guest'] },
})

export const addWalkIn = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/walk-ins',
  tag: 'organizing',
  access: 'moderators-and-hosts',
  summary:
    'Adds someone who came without an RSVP and marks them as here, from 2 hours before the start. They get a seat, even if the event is full. With an email address, they get the notes. An address that the site knows under another name is left out. Sending it again changes nothing.',
  byToken: true,
  params: eventParams,
  body: walkInBody,
  examples: [{ id: '0b0f2f5e-6d6e-4b0e-8a55-0c8f2a7f4d10', name: 'Ana', email: 'a-guest-by-api@example.org' }],
  answers: {
    200: z.strictObject({
      personId: z.uuid(),
      addressOwner: z
        .string()
        .optional()
        .describe('Only for organizers: whose address was left out. Blank if that person has no name.'),
    }),
  },
  refusals: {
    ...hostRefusals,
    403: ['organizers-only', 'removed'],
    404: ['no-such-event'],
    409: ['event-cancelled', 'too-early'],
    429: ['too-many'],
  },
})
