import { z } from 'zod'
import { operation } from '#lib/http/handler/operation'
import { linkToken } from '#lib/text'

export const joinMeeting = operation({
  method: 'POST',
  path: '/api/join/{token}',
  tag: 'events',
  summary:
    'Marks a guest as here and returns the address of the online meeting, with the token from their personal link. Works from 15 minutes before the start until an hour after the end.',
  form: true,
  params: z.object({ token: linkToken }),
  body: z.object({}),
  examples: [{}],
  answers: { 200: z.strictObject({ to: z.string() }) },
  refusals: {
    404: ['bad-link'],
    409: ['event-cancelled', 'event-over', 'no-seat', 'seat-in-person', 'too-early', 'no-meeting-yet'],
  },
})
