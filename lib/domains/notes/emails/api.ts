import { z } from 'zod'
import type { TokenScope } from '#lib/auth/token'
import { operation } from '#lib/http/handler/api-operation'
import { emailAddress, linkToken, optionalBoolean } from '#lib/text/schemas'
import { slugParams } from '#lib/text/slugs'

export const askForNotes = operation({
  method: 'POST',
  path: '/api/events/{slug}/notes-requests',
  tag: 'events',
  access: 'everyone',
  summary:
    'Requests an event’s notes by email, and with `subscribe` emails about future events. Sends one email with a link; nothing else happens until it is confirmed. A member’s own address needs no confirmation.',
  form: true,
  params: slugParams,
  body: z.object({ email: emailAddress, subscribe: optionalBoolean }),
  examples: [{ email: 'ana@example.org' }, { email: 'bo@example.org', subscribe: true }],
  answers: { 202: z.strictObject({}) },
  refusals: {
    403: ['own-address-only', 'removed'],
    404: ['no-such-event'],
    409: ['event-cancelled'],
    429: ['too-many', 'one-more-press'],
  },
})

export const confirmNotesLink = operation({
  method: 'POST',
  path: '/api/notes-requests/{token}',
  tag: 'events',
  access: 'link-holders',
  summary: 'Confirms a request for notes, with the token from an email’s link. They are sent once they are published.',
  form: true,
  params: z.object({ token: linkToken }),
  body: z.object({}),
  examples: [{}],
  answers: { 200: z.strictObject({ confirmed: z.literal(true) }) },
  refusals: { 403: ['removed'], 404: ['bad-link'] },
})

export const notesRequestWaitDays = 90

export function notesRequestTokenScope({ email }: { email: string }): TokenScope {
  return { purpose: 'notes-request', subject: email, generation: 0 }
}
