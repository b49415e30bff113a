import { z } from 'zod'
import { eventParams } from '#domains/events/schema'
import { mailPreview } from '#domains/mail/schema'
import { operation } from '#lib/http/handler/api-operation'
import { messageActionBody, messageParams, messageQuery } from './schema.ts'

const count = z.int().min(0)
const state = z.enum(['draft', 'scheduled', 'sending', 'sent'])
const counts = { going: count, waitlist: count, last: count, subscribers: count, unanswered: count }

export const listMessages = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/messages',
  tag: 'organizing',
  summary:
    'Lists the messages about an event, latest first. `recipients` and `tags` say how many people a new one could reach: those who are `going`, on the `waitlist`, came `last` time, are `subscribers`, or left their invitation `unanswered`.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.strictObject({
      messages: z.array(
        z.strictObject({
          id: z.uuid(),
          subject: z.string(),
          state,
          at: z.iso.datetime().describe('When the message was or will be sent; for a draft, when it was saved.'),
          mailed: count.describe('How many emails have been queued so far.'),
        }),
      ),
      recipients: z.strictObject(counts),
      tags: z.array(z.strictObject({ tag: z.string(), count })),
    }),
  },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event'] },
})

export const readMessage = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/messages/{messageId}',
  tag: 'organizing',
  summary:
    'Returns a message with the email that people get. Once it is sent, `outcome` says what happened for each recipient, page by page, failures first.',
  byToken: true,
  params: messageParams,
  query: messageQuery,
  answers: {
    200: z.strictObject({
      id: z.uuid(),
      state,
      revision: count,
      subject: z.string(),
      markdown: z.string(),
      going: z.boolean(),
      waitlist: z.boolean(),
      last: z.boolean(),
      subscribers: z.boolean(),
      unanswered: z.boolean(),
      tag: z.string().optional(),
      pool: z.string().optional(),
      date: z.string().optional(),
      time: z.string().optional(),
      onRsvpPage: z.boolean().describe('Whether guests with a seat can read it on their RSVP page now.'),
      email: mailPreview,
      outcome: z
        .strictObject({
          sent: count,
          waiting: count,
          failed: count,
          dropped: count,
          recipients: z.array(
            z.strictObject({
              email: z.string(),
              state: z
                .enum(['waiting', 'retrying', 'sent', 'failed', 'dropped'])
                .describe('`dropped` if the email was no longer needed, for example because the guest canceled.'),
              error: z.string().nullable(),
            }),
          ),
          page: count,
          pages: count,
        })
        .nullable(),
    }),
  },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event', 'no-such-message'] },
})

export const changeMessage = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/messages/{messageId}',
  tag: 'organizing',
  summary:
    'Saves a message to guests as a draft, tries it out on you alone without saving it, sends it, stops one that is scheduled, deletes a draft, drops the emails of a sent one that wait for the daily limit (`stop-waiting`), or takes a sent one off the RSVP pages of guests. For a new message, make up a UUID as `messageId`: with the same one, nothing is sent twice. With `date` and `time`, in the time zone of the event, it is sent then, to those who are in its groups by then. A draft keeps both, but only `send` schedules it. `pool` narrows `going` and `waitlist` to guests in person or online. With `unanswered`, the email also lists the approved topics. To change a draft, send the `revision` that you read.',
  byToken: true,
  params: messageParams,
  body: messageActionBody,
  examples: [
    { action: 'save', revision: 0, subject: 'Bring a mug', markdown: 'There’s **no** dishwasher.', going: true },
    {
      action: 'send',
      revision: 1,
      subject: 'Bring a mug',
      markdown: 'There’s **no** dishwasher.',
      subscribers: true,
      date: '2099-01-07',
      time: '09:00',
    },
    { action: 'stop' },
    { action: 'delete' },
    { action: 'stop-waiting' },
    { action: 'take-off' },
  ],
  answers: { 200: z.null() },
  refusals: {
    403: ['organizers-only'],
    404: ['no-such-event', 'no-such-message'],
    409: ['message-sent', 'edited-meanwhile', 'not-published', 'no-recipients'],
    422: ['no-audience'],
    429: ['too-many'],
  },
})
