import { z } from 'zod'
import { operation } from '#lib/http/handler/api-operation'

const mail = z.strictObject({
  id: z.uuid(),
  to: z.string(),
  subject: z.string(),
  text: z.string(),
  html: z.string(),
  createdAt: z.iso.datetime(),
  attachments: z.array(z.strictObject({ filename: z.string(), contentType: z.string(), content: z.string() })),
  headers: z.record(z.string(), z.string()),
})

export const readLocalMail = operation({
  method: 'GET',
  path: '/api/local/mail',
  // Not translated: the API’s document is English.
  tag: 'local mode',
  access: 'local',
  summary: 'Lists the emails that the site would have sent, newest first.',
  identify: false,
  query: z.object({ to: z.string().optional().describe('Only emails to this address.') }),
  answers: { 200: z.array(mail) },
  refusals: { 404: ['not-found'] },
})

export const receiveInbound = operation({
  method: 'POST',
  path: '/api/mail/inbound',
  tag: 'email',
  access: 'mail-provider',
  summary:
    'Takes an email that a mail provider passes on, as a raw message (RFC 5322) or as Mailgun, SendGrid, Postmark and Amazon SES post it, with MAIL_INBOUND_SECRET as bearer token or basic password. Answers from calendars change the RSVP, and bounces stop emails to addresses that don’t exist.',
  identify: false,
  answers: { 200: z.strictObject({ done: z.enum(['canceled', 'restored', 'noted', 'bounced', 'ignored']) }) },
  refusals: { 401: ['wrong-secret'], 404: ['inbound-off'], 422: ['not-an-email'] },
})

export const receiveInboundMime = operation({
  ...receiveInbound,
  path: '/api/mail/inbound/mime',
  summary: 'The same as /api/mail/inbound. Mailgun posts the raw message only to an address that ends in “mime”.',
})
