import { z } from 'zod'
import { operation } from '../../http/handler/operation.ts'
import { eventParams } from '../schema-organizers.ts'
import { switchedMails } from './rules.ts'
import { reminderBody } from './schema.ts'

const count = z.int().min(0)

export const listReminders = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/reminders',
  tag: 'organizing',
  summary:
    'Lists the automatic emails to the guests of an event: reminders a `week`, a `day` and an `hour` before, and `thanks` with the notes. `kept` is how many guests said that they are still coming.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.strictObject({
      reminders: z.array(
        z.strictObject({
          reminder: z.enum(switchedMails),
          /** Whether it is on for this event. */
          on: z.boolean(),
          /** Whether it is off for all events. Then it isn't sent, even if it is on here. */
          offForSite: z.boolean(),
          /** When it goes out; null for the thank-you, which waits for the notes. */
          at: z.iso.datetime().nullable(),
          /** Whether it is too late to send it. */
          over: z.boolean(),
          sent: count,
        }),
      ),
      kept: count,
    }),
  },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event'] },
})

export const changeReminders = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/reminders',
  tag: 'organizing',
  summary: 'Switches an automatic email of an event on or off.',
  byToken: true,
  params: eventParams,
  body: reminderBody,
  examples: [{ reminder: 'week', to: 'off' }],
  answers: { 200: z.null() },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event'], 429: ['too-many'] },
})
