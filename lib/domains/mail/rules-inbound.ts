import PostalMime from 'postal-mime'
import { z } from 'zod'
import { t } from '#lib/translation/t'
import { type Bounce, bouncedMailIds, readBounce } from './rules-bounce.ts'

/** For each reason why the webhook for incoming email refuses a request: what the operator should do. */
export const refusalAdvice = {
  get unreadable() {
    return t('It wasn’t an email in a format we know. Have your mail provider send the raw message.')
  },
  get incomplete() {
    return t('It announced an email, but didn’t include it. Have your mail provider send the raw message.')
  },
  get unconfirmed() {
    return t('Amazon SNS asks you to confirm its subscription. Open the link in the site’s log.')
  },
} as const

type InboundRefusal = keyof typeof refusalAdvice

/** What the webhook for incoming email last received. */
export type InboundStatus = {
  /** Whether MAIL_INBOUND_SECRET is set. */
  on: boolean
  emailAt: Date | null
  reportAt: Date | null
  /** The last rejected request. `latest` is true if nothing readable has come in since. */
  refused: { at: Date; advice: string; latest: boolean } | null
}

/** A bounce, with the candidate ids of the email that it is about. */
export type BouncedMail = Bounce & { ids: string[] }

/** The parts of an incoming email that we use. */
type InboundEmail = {
  /** Null if there is no sender, or if the provider found it forged (RFC 8601). */
  from: string | null
  calendars: string[]
  bounces: BouncedMail[]
}

type Part = { type: string; text: string }

/** How many characters of an email are parsed. What we need is at its start, before the attachments. */
const maxEmailLength = 2 * 1024 * 1024

/** How many lines of an email are parsed. Each line takes time, however short it is. */
const maxLines = 30_000

const limits = {
  forceRfc822Attachments: true,
  maxNestingDepth: 20,
  maxPartCount: 1_000,
  maxHeadersSize: 256 * 1024,
  attachmentEncoding: 'utf8' as const,
}

function isRawEmailMessage(text: string): boolean {
  const [header = ''] = text.slice(0, limits.maxHeadersSize).split(/\n\r?\n/, 1)
  return /^(?:from|received|return-path|content-type):/im.test(header)
}

/**
 * Parses a raw message (RFC 5322). Anyone can send one, so a message that exceeds the parser's limits counts as empty.
 * @param detached - parts that the mail provider sent separately
 */
async function parseEmailMessage(raw: string, detached: readonly Part[] = []): Promise<InboundEmail> {
  const start = raw.slice(0, maxEmailLength).split('\n', maxLines).join('\n')
  const email = await PostalMime.parse(start, limits).catch(() => null)
  const attached = (email?.attachments ?? []).map(({ mimeType, content }) => ({
    type: mimeType,
    text: typeof content === 'string' ? content : new TextDecoder().decode(content),
  }))
  const parts = [...detached, ...attached]
  const textsOf = (wanted: RegExp) => parts.filter(({ type }) => wanted.test(type)).map(({ text }) => text)
  const bounce = readBounce(textsOf(/^message\/(?:global-)?delivery-status/i)[0] ?? '')
  const authResults = email?.headers.find(({ key }) => key === 'authentication-results')?.value ?? ''
  return {
    from: /\bdmarc=fail\b/i.test(authResults) ? null : (email?.from?.address?.toLowerCase() ?? null),
    // Keep up to three calendar parts, because Google Calendar puts its reply into the email twice.
    calendars: textsOf(/^(?:text\/calendar|application\/ics)/i).slice(0, 3),
    bounces: bounce ? [{ ...bounce, ids: bouncedMailIds([...textsOf(/rfc822|global/i), start].join('\n')) }] : [],
  }
}

/** An incoming email, a delivery report on emails that we sent, or something that we can't use. */
export type InboundPost =
  | ({ kind: 'email' } & InboundEmail)
  | { kind: 'report'; bounces: BouncedMail[] }
  | { kind: 'refused'; refusal: InboundRefusal; confirmUrl?: string }

const unreadable: InboundPost = { kind: 'refused', refusal: 'unreadable' }
const incomplete: InboundPost = { kind: 'refused', refusal: 'incomplete' }
const report = (bounces: BouncedMail[]): InboundPost => ({ kind: 'report', bounces })

/**
 * Parses the body of a request to the webhook for incoming email. Detects the format from the content, because
 * Content-Type is often wrong: curl labels a raw message as a form, and Amazon SNS labels JSON as text.
 */
export async function parseInboundWebhookBody(body: string, contentType: string): Promise<InboundPost> {
  if (/^\s*[[{]/.test(body)) return parseMailProviderJson(parseJson(body))
  if (!/^multipart\/form-data/i.test(contentType) && isRawEmailMessage(body)) return parseRawInboundEmail(body)
  const form = await new Response(body, { headers: { 'content-type': contentType } }).formData().catch(() => null)
  return form ? parseMailProviderForm(form) : unreadable
}

async function parseRawInboundEmail(raw: string, detached: readonly Part[] = []): Promise<InboundPost> {
  return isRawEmailMessage(raw) ? { kind: 'email', ...(await parseEmailMessage(raw, detached)) } : unreadable
}

const headerPairs = z.array(z.tuple([z.string(), z.unknown()])).catch([])
const headerOf = (pairs: z.infer<typeof headerPairs>) =>
  pairs.flatMap(([name, value]) => (typeof value === 'string' ? `${name}: ${value}\n` : [])).join('')

/** Mailgun and SendGrid post either the raw message in a field, or the headers in a field and the parts as files. */
async function parseMailProviderForm(form: FormData): Promise<InboundPost> {
  const field = (name: string) => new Blob([form.get(name) ?? '']).text()
  const raw = (await field('body-mime')) || (await field('email'))
  if (raw) return parseRawInboundEmail(raw)
  const header = (await field('headers')) || headerOf(headerPairs.parse(parseJson(await field('message-headers'))))
  const files = [...form.values()].filter((value) => typeof value !== 'string').slice(0, 20)
  const parts = await Promise.all(files.map(async (file) => ({ type: file.type, text: await file.text() })))
  const calendar = await field('body-calendar')
  return parseRawInboundEmail(header, calendar ? [{ type: 'text/calendar', text: calendar }, ...parts] : parts)
}

async function parseMailProviderJson(json: unknown): Promise<InboundPost> {
  for (const read of [fromPostmark, postmarkReport, mailgunReport, sendGridReport, fromSns, fromSes, fromResend]) {
    const posted = await read(json)
    if (posted) return posted
  }
  return unreadable
}

/** Makes a parser for one provider's JSON. The parser returns null if the JSON doesn't match `shape`. */
function makeProviderJsonParser<T>(shape: z.ZodType<T>, read: (json: T) => InboundPost | Promise<InboundPost>) {
  return async (json: unknown): Promise<InboundPost | null> => {
    const parsed = shape.safeParse(json)
    return parsed.success ? read(parsed.data) : null
  }
}

/** A string that defaults to empty, because providers omit empty fields or send null. */
const text = z.string().catch('')

/** Extracts our email ids from Message-IDs, which providers write with or without angle brackets and domain. */
const idsIn = (...messageIds: string[]) => bouncedMailIds(messageIds.map((id) => `<${id}@provider>`).join(''))

const fromPostmark = makeProviderJsonParser(
  z.union([
    z.object({ RawEmail: z.string().min(1) }),
    z.object({
      From: z.string(),
      Headers: z.array(z.object({ Name: text, Value: text })),
      Attachments: z.array(z.object({ ContentType: text, Content: text })).catch([]),
    }),
  ]),
  (email) => {
    if ('RawEmail' in email) return parseRawInboundEmail(email.RawEmail)
    const header = headerOf(email.Headers.map(({ Name, Value }) => [Name, Value]))
    const parts = email.Attachments.map(({ ContentType, Content }) => ({
      type: ContentType,
      text: fromBase64(Content),
    }))
    // Not translated: a header.
    return parseRawInboundEmail(`From: ${email.From}\n${header}`, parts)
  },
)

/** The types that Postmark reports as bounces although the email has arrived or still can. */
// Not translated: Postmark’s codes.
const harmlessBounceTypes = [
  'Transient',
  'AutoResponder',
  'AddressChange',
  'ChallengeVerification',
  'Subscribe',
  'Unsubscribe',
]

const postmarkReport = makeProviderJsonParser(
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

const mailgunReport = makeProviderJsonParser(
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

const sendGridReport = makeProviderJsonParser(
  z.array(z.object({ event: z.string(), status: text, reason: text, 'smtp-id': text })).min(1),
  (events) => {
    const failed = events.filter(({ event }) => event === 'bounce' || event === 'dropped')
    return report(failed.map(({ status, reason, 'smtp-id': id }) => ({ status, reason, ids: idsIn(id) })))
  },
)

const sesFields = z.object({
  notificationType: z.string().optional(),
  /** A configuration set writes this instead of `notificationType`. */
  eventType: z.string().optional(),
  content: text,
  mail: z.object({ messageId: text }).optional(),
  bounce: z.object({ bouncedRecipients: z.array(z.object({ status: text, diagnosticCode: text })) }).optional(),
})

const fromSes = makeProviderJsonParser(
  sesFields.refine(({ notificationType, eventType }) => (notificationType ?? eventType) !== undefined),
  ({ notificationType, content, mail, bounce }) => {
    const ids = idsIn(mail?.messageId ?? '')
    // SES reports out-of-office replies as bounces without a status, so skip those.
    const failed = bounce?.bouncedRecipients.filter(({ status, diagnosticCode }) => status || diagnosticCode) ?? []
    if (notificationType !== 'Received')
      return report(failed.map(({ status, diagnosticCode }) => ({ status, reason: diagnosticCode, ids })))
    return content ? parseRawInboundEmail(isRawEmailMessage(content) ? content : fromBase64(content)) : incomplete
  },
)

/** What SES posts, instead of JSON, when a configuration set gets its topic. */
const sesTopicTest = /^Successfully validated SNS topic/

const fromSns = makeProviderJsonParser(
  z.object({ Type: z.string(), Message: z.string(), SubscribeURL: text }),
  async ({ Type, Message, SubscribeURL }): Promise<InboundPost> => {
    if (Type === 'SubscriptionConfirmation')
      return { kind: 'refused', refusal: 'unconfirmed', confirmUrl: SubscribeURL.slice(0, 2_000) }
    if (sesTopicTest.test(Message)) return report([])

    return (await fromSes(parseJson(Message))) ?? unreadable
  },
)

/** Refuses Resend's webhook as incomplete: it lacks the message, which is only available through Resend's API. */
const fromResend = makeProviderJsonParser(z.object({ type: z.literal('email.received') }), () => incomplete)

function parseJson(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch {
    return null
  }
}

const fromBase64 = (encoded: string) => Buffer.from(encoded, 'base64').toString()
