import PostalMime from 'postal-mime'
import { type Bounce, bouncedMailIds, readBounce } from '#lib/mail/rules-bounce'

/** A bounce, with the candidate ids of the email that it is about. */
export type BouncedMail = Bounce & { ids: string[] }

/** The parts of an incoming email that we use. */
export type InboundEmail = {
  /** Null if there is no sender, or if the provider found it forged (RFC 8601). */
  from: string | null
  calendars: string[]
  bounces: BouncedMail[]
}

/** A part of an email, with its media type. */
export type Part = { type: string; text: string }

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

/** Whether a text starts with the header of an email. */
export function isEmail(text: string): boolean {
  const [header = ''] = text.slice(0, limits.maxHeadersSize).split(/\n\r?\n/, 1)
  return /^(?:from|received|return-path|content-type):/im.test(header)
}

/**
 * Parses a raw message (RFC 5322). Anyone can send one, so a message that exceeds the parser's limits counts as empty.
 * @param detached - parts that the mail provider sent separately
 */
export async function readEmail(raw: string, detached: readonly Part[] = []): Promise<InboundEmail> {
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
    // Google Calendar sends its reply twice.
    calendars: textsOf(/^(?:text\/calendar|application\/ics)/i).slice(0, 3),
    bounces: bounce ? [{ ...bounce, ids: bouncedMailIds([...textsOf(/rfc822|global/i), start].join('\n')) }] : [],
  }
}
