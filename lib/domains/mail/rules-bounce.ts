import { dayMs } from '#lib/time/lengths'

/** A report that an email was not delivered after a mail server had accepted it. */
export type Bounce = {
  /** The status code (RFC 3463), such as "5.1.1". Empty if the report has none. */
  status: string
  reason: string
}

/** How many characters of a bounce report are read. A report about one recipient has a few hundred. */
const maxReportLength = 16_384

function parseReportFields(block: string): Map<string, string> {
  return new Map(
    block.split('\n').map((line) => {
      const [name = '', ...value] = line.split(':')
      return [name.trim().toLowerCase(), value.join(':').trim()]
    }),
  )
}

/** Finds the failure status codes in a text, such as 5.1.1. Skips parts of IP addresses that look like them. */
const findStatusCodes = (text: string) => text.match(/(?<![\d.])[45]\.[0-7]\.\d{1,3}(?!\.?\d)/g) ?? []

/** Parses a report's `message/delivery-status` part (RFC 3464). Null if the email arrived or may still arrive. */
export function readBounce(report: string): Bounce | null {
  // Joins folded lines (continued with a leading space). Blank lines then separate the block of each recipient.
  const unfolded = report
    .slice(0, maxReportLength)
    .replaceAll('\r', '')
    .replace(/\n[ \t]+/g, ' ')
  const blocks = unfolded.split('\n\n').map(parseReportFields)
  const failed = blocks.find((fields) => /^failed\b/i.test(fields.get('action') ?? ''))
  if (!failed) return null
  const [status = ''] = findStatusCodes(failed.get('status') ?? '')
  return { status, reason: (failed.get('diagnostic-code') ?? '').replace(/^[\w-]+;\s*/, '') }
}

/** Shortens an SMTP response to one line, and removes email addresses and links, since it can quote the email. */
export function redactSmtpResponse(response: string): string {
  return response
    .slice(0, maxReportLength)
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(/https?:\/\/\S+/gi, '(link)')
    .replace(/(?<!\S)[^\s@]*@\S+/g, '(address)')
    .slice(0, 300)
    .toWellFormed()
}

/** The codes of a dead address: unknown mailbox or domain, moved, or a domain without email (RFC 3463, RFC 7505). */
const deadStatus = /^5\.1\.(?:1|2|6|10)$/

/** The codes that rule out a dead address: temporary failure, bad sender, full mailbox, size, content or policy. */
const notDeadStatus = /^(?:4\.|5\.(?:1\.[78]$|2\.[23]$|3\.4$|[67]\.))/

const deadWords = [
  /\b(?:no such|unknown|invalid|non-?existent) (?:local )?(?:user|recipient|mailbox)\b/i,
  /\b(?:user|recipient|mailbox) (?:\(address\) )?(?:is |was )?(?:unknown|not found)\b/i,
  /\b(?:user|recipient|mailbox|account|address)\b.{0,30}\bdoes(?: not|n't) exist\b/i,
  /\b(?:no mailbox here|user doesn't have an? \S{1,30} account)\b/i,
]

/**
 * Matches words that rule out a dead address, such as "spam". They are needed because servers that refuse the sender
 * may use the same codes and phrases as for a dead address.
 */
const notDeadWords =
  /\b(?:sender|mail from|from address|return[ -]path|spf|dkim|dmarc|spam|b(?:lo|la)ck ?list|blocked|reputation|relay(?:ing| access)|authenticat|quota|rate\b|throttl|too (?:many|large|big))/i

/** Whether a bounce shows that the address doesn't exist, so that we should stop sending to it. False if in doubt. */
export function isDeadAddress({ status, reason }: Bounce): boolean {
  const response = redactSmtpResponse(reason)
  // Also checks the codes in the reason text, because many servers report just 5.0.0 and quote the real code there.
  const statuses = [status, ...findStatusCodes(response)]
  if (/^4\d\d\b/.test(response) || statuses.some((one) => notDeadStatus.test(one)) || notDeadWords.test(response))
    return false
  return statuses.some((one) => deadStatus.test(one)) || deadWords.some((words) => words.test(response))
}

/** Outlook.com and Microsoft 365 send these responses for a dead address, but also for their own faults. */
const probablyDead = /\b5\.5\.0 .{0,40}mailbox unavailable|\b5\.4\.1 .{0,40}recipient address rejected: access denied/i

/** Whether a server's response is ambiguous, and only means a dead address if it is repeated. */
export function isProbablyDeadAddress(reason: string): boolean {
  return probablyDead.test(reason)
}

export type FailedDelivery = { failedAt: Date; errorResponse: string }

/** Whether two of these failures suggest a dead address and are a day or more apart. Closer ones may be one outage. */
export function hasRepeatedBounces(failed: readonly FailedDelivery[]): boolean {
  const times = failed
    .filter(({ errorResponse }) => isProbablyDeadAddress(errorResponse))
    .map(({ failedAt }) => failedAt.getTime())
  return Math.max(...times) - Math.min(...times) >= dayMs
}

/**
 * Extracts all Message-IDs in a bounce report, since the bounced email may be named by our id or by the provider's.
 * Short ids are skipped, because a forger could guess them.
 */
export function bouncedMailIds(text: string): string[] {
  const found = text.matchAll(/<([\w-]{20,100})@[^\s<>]+>/g)
  return [...new Set(Array.from(found, ([, id = '']) => id.toLowerCase()))].slice(0, 20)
}
