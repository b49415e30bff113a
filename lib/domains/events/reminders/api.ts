import { z } from 'zod'
import { optionalMails } from '#domains/events/rules-reminders'
import { eventParams } from '#domains/events/schema'
import { operation } from '#lib/http/handler/api-operation'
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
          reminder: z.enum(optionalMails),
          on: z.boolean().describe('Whether the email is turned on for this event.'),
          offForSite: z
            .boolean()
            .describe('Whether the email is turned off in the site’s settings, which overrides `on`.'),
          at: z.iso
            .datetime()
            .nullable()
            .describe('When the email is sent; null for the thank-you, which waits for the notes.'),
          over: z.boolean().describe('Whether it is too late to send the email.'),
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
