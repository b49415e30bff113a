import { z } from 'zod'
import { eventParams } from '#domains/events/schema'
import { mailPreview } from '#domains/mail/schema'
import { operation } from '#lib/http/handler/api-operation'
import { linkToken } from '#lib/text/schemas'
import { slugParams } from '#lib/text/slugs'
import { announcementBody, declineBody, invitationBody, invitationTopicBody } from './schema.ts'

const count = z.int().min(0)
const preview = { email: mailPreview, topics: z.string() }

export const readAnnouncement = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/announcement',
  tag: 'organizing',
  summary:
    'Returns the email that announces an event to subscribers, and whether it was sent. `recipients` is how many people it would go to, `sendsAt` when it goes out by itself, and `late` how many subscribers haven’t got it, such as imported ones, or those whose email was dropped. `topics` stands for the topics in the email: send it back to include them.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.discriminatedUnion('state', [
      z.strictObject({
        state: z.literal('open'),
        recipients: count,
        sendsAt: z.iso.datetime().optional(),
        held: z.literal(true).optional(),
        ...preview,
      }),
      z
        .strictObject({
          state: z.literal('sent'),
          at: z.iso.datetime(),
          mailed: count.describe('How many emails were queued.'),
          waiting: count.describe('How many of `mailed` haven’t left yet.'),
          failed: count.describe('How many of `mailed` were refused.'),
          finished: z.boolean(),
          late: count,
          ...preview,
        })
        .describe(
          'The announcement was sent. `mailed` counts its emails, and keeps growing until `finished` is true. Of those, `waiting` haven’t left yet, and `failed` were refused.',
        ),
      z
        .strictObject({ state: z.literal('closed'), reason: z.string(), ...preview })
        .describe('The announcement can’t be sent, because the event is a draft, canceled or over.'),
    ]),
  },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event'] },
})

export const sendAnnouncement = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/announcement',
  tag: 'organizing',
  summary:
    'Announces a published event to subscribers by email, except those who have an RSVP. Sending it again changes nothing; `send-late` invites subscribers who haven’t got it. `note`, in Markdown, opens the email. It shows only topics from published notes, and those of the preview whose `topics` was last sent back. `save` only keeps `note`, `topics` and `inviteDays`, which sends it that many days before the start. `try` sends it to you alone, and saves nothing. `hold` stops it from going out by itself, until `resume`.',
  byToken: true,
  params: eventParams,
  body: announcementBody,
  examples: [{ action: 'send' }],
  answers: { 200: z.null() },
  refusals: {
    403: ['organizers-only'],
    404: ['no-such-event'],
    409: ['not-published', 'event-cancelled', 'event-over', 'no-recipients', 'already-sent'],
    429: ['too-many'],
  },
})

export const answerInvitation = operation({
  method: 'POST',
  path: '/api/invitations/{token}',
  tag: 'events',
  access: 'link-holders',
  summary:
    'RSVPs for a subscriber, with the token from their invitation’s link. Needs a `name` if none is known. A member who is signed in with another address gets their own seat instead. An existing RSVP stays as it is, and `created` is false. A cookie remembers the RSVP for the event’s page, and signs no one in.',
  form: true,
  params: z.object({ token: linkToken }),
  body: invitationBody,
  examples: [{ name: 'Ana' }],
  answers: { 200: z.strictObject({ created: z.boolean() }) },
  refusals: {
    403: ['removed'],
    404: ['bad-link', 'no-such-event'],
    409: ['event-cancelled', 'event-over', 'rsvps-closed'],
  },
})

export const proposeWithInvitation = operation({
  method: 'POST',
  path: '/api/invitations/{token}/topic',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Proposes a topic for the guest of an invitation. The token isn’t enough: the client needs the guest’s session, or the cookie that it got by saving the seat. The board then takes or refuses the topic as if the client had joined and proposed it there. While the RSVP awaits approval, the topic waits too.',
  form: true,
  params: z.object({ token: linkToken }),
  body: invitationTopicBody,
  examples: [{ topic: 'Is a lease a lock?' }],
  answers: { 200: z.strictObject({}) },
  refusals: {
    401: ['not-joined', 'signed-out'],
    403: [
      'sign-in-needed',
      'guests-not-allowed',
      'rsvps-only',
      'code-needed',
      'board-locked',
      'removed-from-board',
      'not-approved',
    ],
    404: ['bad-link', 'no-such-event'],
    409: [
      'not-proposing',
      'too-many-topics',
      'join-first',
      'board-closed',
      'event-cancelled',
      'event-over',
      'already-proposed',
    ],
    429: ['too-many'],
  },
})

export const declineInvitation = operation({
  method: 'POST',
  path: '/api/invitations/{token}/decline',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Says that an invited person can’t make it, or takes that back. Unless they have a role, they get no more emails about the event, except that subscribers get its notes. The answer lapses when the day or the format changes, and never changes an RSVP.',
  form: true,
  params: z.object({ token: linkToken }),
  body: declineBody,
  examples: [{ action: 'decline' }, { action: 'undo' }],
  answers: { 200: z.strictObject({}) },
  refusals: {
    403: ['removed', 'not-yours'],
    404: ['bad-link', 'no-such-event'],
    409: ['event-cancelled', 'event-over', 'event-moved', 'has-rsvp'],
  },
})

export const askForRememberedLink = operation({
  method: 'POST',
  path: '/api/events/{slug}/rsvps/my-link',
  tag: 'events',
  access: 'everyone',
  summary:
    'Emails the link of the RSVP that a cookie remembers from an invitation. Without that cookie, it does nothing.',
  form: true,
  params: slugParams,
  body: z.object({}),
  examples: [{}],
  answers: { 202: z.strictObject({}) },
  refusals: { 404: ['no-such-event'], 409: ['event-cancelled', 'event-over'], 429: ['too-many', 'one-more-press'] },
})

export const forgetInvitation = operation({
  method: 'POST',
  path: '/api/events/{slug}/rsvps/forget',
  tag: 'events',
  access: 'everyone',
  summary:
    'Makes this browser forget its people: its session, and its guests, seats and invitations at all events. RSVPs stay.',
  form: true,
  params: slugParams,
  body: z.object({}),
  examples: [{}],
  answers: { 200: z.strictObject({}) },
  refusals: { 404: ['no-such-event'] },
})
