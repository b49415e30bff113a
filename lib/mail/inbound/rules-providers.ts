import { z } from 'zod'
import { bouncedMailIds } from '#lib/mail/rules-bounce'
import { type BouncedMail, type InboundEmail, isEmail, type Part, readEmail } from './rules.ts'
import type { InboundRefusal } from './view.ts'

/**
 * What a mail provider posted: an incoming email, a delivery report on emails that we sent, or something that we can't
 * use.
 */
export type InboundPost =
  | ({ kind: 'email' } & InboundEmail)
  | { kind: 'report'; bounces: BouncedMail[] }
  | { kind: 'refused'; refusal: InboundRefusal; confirmUrl?: string }

const unreadable: InboundPost = { kind: 'refused', refusal: 'unreadable' }
const incomplete: InboundPost = { kind: 'refused', refusal: 'incomplete' }
const report = (bounces: BouncedMail[]): InboundPost => ({ kind: 'report', bounces })

/**
 * Parses the body of a request to the inbound hook. Detects the format from the content, because Content-Type is often
 * wrong: curl labels a raw message as a form, and Amazon SNS labels JSON as text.
 */
export async function parseInboundPost(body: string, contentType: string): Promise<InboundPost> {
  if (/^\s*[[{]/.test(body)) return fromJson(parseJson(body))
  if (!/^multipart\/form-data/i.test(contentType) && isEmail(body)) return fromRaw(body)
  const form = await new Response(body, { headers: { 'content-type': contentType } }).formData().catch(() => null)
  return form ? fromForm(form) : unreadable
}

async function fromRaw(raw: string, detached: readonly Part[] = []): Promise<InboundPost> {
  return isEmail(raw) ? { kind: 'email', ...(await readEmail(raw, detached)) } : unreadable
}

const headerPairs = z.array(z.tuple([z.string(), z.unknown()])).catch([])
const headerOf = (pairs: z.infer<typeof headerPairs>) =>
  pairs.flatMap(([name, value]) => (typeof value === 'string' ? `${name}: ${value}\n` : [])).join('')

/**
 * Reads a form from Mailgun or SendGrid. It has either the raw message in a field, or the headers in a field and the
 * parts as files.
 */
async function fromForm(form: FormData): Promise<InboundPost> {
  const field = (name: string) => new Blob([form.get(name) ?? '']).text()
  const raw = (await field('body-mime')) || (await field('email'))
  if (raw) return fromRaw(raw)
  const header = (await field('headers')) || headerOf(headerPairs.parse(parseJson(await field('message-headers'))))
  const files = [...form.values()].filter((value) => typeof value !== 'string').slice(0, 20)
  const parts = await Promise.all(files.map(async (file) => ({ type: file.type, text: await file.text() })))
  const calendar = await field('body-calendar')
  return fromRaw(header, calendar ? [{ type: 'text/calendar', text: calendar }, ...parts] : parts)
}

async function fromJson(json: unknown): Promise<InboundPost> {
  for (const read of [fromPostmark, postmarkReport, mailgunReport, sendGridReport, fromSns, fromSes, fromResend]) {
    const posted = await read(json)
    if (posted) return posted
  }
  return unreadable
}

/** Makes a parser for one provider's JSON. The parser returns null if the JSON doesn't match `shape`. */
function reader<T>(shape: z.ZodType<T>, read: (json: T) => InboundPost | Promise<InboundPost>) {
  return async (json: unknown): Promise<InboundPost | null> => {
    const parsed = shape.safeParse(json)
    return parsed.success ? read(parsed.data) : null
  }
}

/** A string that defaults to empty, because providers omit empty fields or send null. */
const text = z.string().catch('')

/** Extracts our email ids from Message-IDs, which providers write with or without angle brackets and domain. */
const idsIn = (...messageIds: string[]) => bouncedMailIds(messageIds.map((id) => `<${id}@provider>`).join(''))

const fromPostmark = reader(
  z.union([
    z.object({ RawEmail: z.string().min(1) }),
    z.object({
      From: z.string(),
      Headers: z.array(z.object({ Name: text, Value: text })),
      Attachments: z.array(z.object({ ContentType: text, Content: text })).catch([]),
    }),
  ]),
  (email) => {
    if ('RawEmail' in email) return fromRaw(email.RawEmail)
    const header = headerOf(email.Headers.map(({ Name, Value }) => [Name, Value]))
    const parts = email.Attachments.map(({ ContentType, Content }) => ({
      type: ContentType,
      text: fromBase64(Content),
    }))
    return fromRaw(`From: ${email.From}\n${header}`, parts)
  },
)

/** The types that Postmark reports as bounces although the email has arrived or still can. */
const harmlessBounceTypes = [
  'Transient',
  'AutoResponder',
  'AddressChange',
  'ChallengeVerification',
  'Subscribe',
  'Unsubscribe',
]

const postmarkReport = reader(
  z.object({
    RecordType: z.string(),
    Type: text,
    Details: text,
    MessageID: text,
    Metadata: z.record(z.string(), text).catch({}),
  }),
  ({ RecordType, Type, Details, MessageID, Metadata }) => {
    if (RecordType !== 'Bounce' || harmlessBounceTypes.includes(Type)) return report([])
    return report([{ status: '', reason: Details, ids: idsIn(MessageID, ...Object.values(Metadata)) }])
  },
)

const mailgunReport = reader(
  z.object({
    'event-data': z.object({
      severity: text,
      message: z.object({ headers: z.object({ 'message-id': text }) }).optional(),
      'delivery-status': z.object({ 'enhanced-code': text, message: text, description: text }).optional(),
    }),
  }),
  ({ 'event-data': { severity, message, 'delivery-status': delivery } }) => {
    if (severity !== 'permanent' || !message || !delivery) return report([])
    const ids = idsIn(message.headers['message-id'])
    return report([{ status: delivery['enhanced-code'], reason: delivery.message || delivery.description, ids }])
  },
)

const sendGridReport = reader(
  z.array(z.object({ event: z.string(), status: text, reason: text, 'smtp-id': text })).min(1),
  (events) => {
    const failed = events.filter(({ event }) => event === 'bounce' || event === 'dropped')
    return report(failed.map(({ status, reason, 'smtp-id': id }) => ({ status, reason, ids: idsIn(id) })))
  },
)

const fromSes = reader(
  z.object({
    notificationType: z.string(),
    content: text,
    mail: z.object({ messageId: text }).optional(),
    bounce: z.object({ bouncedRecipients: z.array(z.object({ status: text, diagnosticCode: text })) }).optional(),
  }),
  ({ notificationType, content, mail, bounce }) => {
    const ids = idsIn(mail?.messageId ?? '')
    // SES reports out-of-office replies as bounces without a status, so skip those.
    const failed = bounce?.bouncedRecipients.filter(({ status, diagnosticCode }) => status || diagnosticCode) ?? []
    if (notificationType !== 'Received')
      return report(failed.map(({ status, diagnosticCode }) => ({ status, reason: diagnosticCode, ids })))
    return content ? fromRaw(isEmail(content) ? content : fromBase64(content)) : incomplete
  },
)

const fromSns = reader(
  z.object({ Type: z.string(), Message: z.string(), SubscribeURL: text }),
  async ({ Type, Message, SubscribeURL }): Promise<InboundPost> =>
    Type === 'SubscriptionConfirmation'
      ? { kind: 'refused', refusal: 'unconfirmed', confirmUrl: SubscribeURL.slice(0, 2_000) }
      : ((await fromSes(parseJson(Message))) ?? unreadable),
)

/** Resend's webhook doesn't include the message, which is only available through its API. */
const fromResend = reader(z.object({ type: z.literal('email.received') }), () => incomplete)

function parseJson(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch {
    return null
  }
}

const fromBase64 = (encoded: string) => Buffer.from(encoded, 'base64').toString()
