import { perLanguage } from '#lib/language'
import { cutAtWord } from '#lib/text/unicode'
import { dayMs } from '#lib/time/lengths'
import { t, tIn } from '#lib/translation/t'
import type { WebhookFormat } from './view.ts'

/** Whether a URL's host is in this allowlist. An entry without a port allows all ports. */
export function isAllowedHost(url: string, hosts: readonly string[]): boolean {
  const { hostname, port, protocol } = new URL(url)
  return hosts.includes(hostname) || hosts.includes(`${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`)
}

const allowHost = () => t('If it’s on your own network, ask whoever runs this site to add its host to WEBHOOK_HOSTS.')

export const notPublicReason = () => `${t('This address isn’t on the public internet.')} ${allowHost()}`

const errorMessages = perLanguage(
  (): Record<string, string> => ({
    NOT_PUBLIC: notPublicReason(),
    ENOTFOUND: `${t('We can’t find a server with that name.')} ${allowHost()}`,
    EAI_AGAIN: t('We can’t look up that name right now.'),
    ECONNREFUSED: t('The server refused the connection.'),
    ECONNRESET: t('The server closed the connection.'),
    ETIMEDOUT: t('The server took too long to answer.'),
    CERT_HAS_EXPIRED: t('The server’s certificate has expired.'),
  }),
)

/** Turns an error into a text that tells organizers why a webhook message did not arrive. */
export function describeDeliveryError(error: unknown): string {
  const code = String((error as { code?: unknown }).code ?? '')
  if (Object.hasOwn(errorMessages(), code)) return errorMessages()[code] ?? code
  return code ? failedWithCode(code) : failed()
}

export const notSentInLocalMode = () => t('Not sent in local mode.')
const failed = () => t('The request failed.')
const failedWithCode = (code: string) => t('The request failed ({code}).', { code })
const answered = (status: string) => t('The server answered {status}.', { status })
const answeredWithText = (status: string, text: string) => t('The server answered {status}: {text}', { status, text })

/** All that a delivery's stored error can say. */
export const deliveryErrorSentences = () => [
  ...Object.keys(errorMessages()).map((code) => () => describeDeliveryError({ code })),
  failed,
  failedWithCode,
  notSentInLocalMode,
  answeredWithText,
  answered,
]

/** Matches the body of Discord's and Slack's 404 for a deleted webhook. Other 404s may be temporary. */
const deletedWebhookText = /Unknown Webhook|^no_service$/

/** Returns `sent` for 2xx, `gone` for 410 or a deleted webhook's 404, and otherwise `failed`. */
export function deliveryOutcomeOf({ status, text }: { status: number; text: string }): {
  outcome: 'sent' | 'gone' | 'failed'
  error: string | null
} {
  if (status >= 200 && status < 300) return { outcome: 'sent', error: null }
  const responseText = text.replace(/\s+/g, ' ').replaceAll('\u0000', '').toWellFormed().trim().slice(0, 200)
  const error = responseText ? answeredWithText(String(status), responseText) : answered(String(status))
  return {
    outcome: status === 410 || (status === 404 && deletedWebhookText.test(responseText)) ? 'gone' : 'failed',
    error,
  }
}

/** Where a message is sent. Discord's addresses name no version of its API, and the default one counts pauses in milliseconds. */
export function deliveryUrlOf(address: string, format: WebhookFormat): string {
  const url = new URL(address)
  const mayBeDiscord = format === 'slack' || /(?:^|\.)discord(?:app)?\.com$/.test(url.hostname)
  if (!mayBeDiscord) return address

  url.pathname = url.pathname.replace(/(?<=\bapi)(?=\/webhooks\/\d{17,20}\/)/, '/v10')
  return url.href
}

/** The longest pause that a Retry-After header can cause, in ms. */
const maxPauseMs = dayMs

/** When sending may resume, given a Retry-After header (seconds or a date). Null if the header asks for no pause. */
export function retryAfterDate(retryAfter: string, now: Date): Date | null {
  const pause = /^[\d.]+$/.test(retryAfter) ? Number(retryAfter) * 1_000 : Date.parse(retryAfter) - now.getTime()
  return pause > 0 ? new Date(now.getTime() + Math.min(pause, maxPauseMs)) : null
}

/** Discord refuses more than 2,000 characters. */
const maxContentLength = 1_900

/**
 * The body of a message. `text` is for Slack and `content` for Discord, whose incoming webhooks show these as a
 * message. `allowed_mentions` keeps Discord from notifying people whom the text seems to mention.
 */
export function webhookBody(kind: string, timestamp: string, data: object, message: string): string {
  // The zero-width space keeps a chat from showing `[words](address)` in a title as a link.
  const text = message.replaceAll('](', ']\u200B(')
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
  const content = cutForDiscord(text)
  return JSON.stringify({ type: kind, timestamp, data, text: escaped, content, allowed_mentions: { parse: [] } })
}

/** Shortens a message that is too long, but keeps the link in its last line. */
function cutForDiscord(message: string): string {
  if (message.length <= maxContentLength) return message

  const link = /\nhttps?:\S+$/.exec(message)?.[0] ?? ''
  return cutAtWord(message, maxContentLength - link.length - 1) + link
}

type Texts = { text: string; content: string }

/** Converts a body from `webhookBody` into a webhook's format. */
export function convertWebhookBody(body: string, format: WebhookFormat): string {
  if (format === 'standard') return body

  const convert = { slack: slackOrDiscordBody, text: mattermostBody, teams: teamsBody }[format]
  return JSON.stringify(convert(JSON.parse(body) as Texts))
}

/** Slack has no escape for `*` or `_`, so `mrkdwn` turns its formatting off. */
function slackOrDiscordBody({ text, content }: Texts): object {
  return {
    text,
    mrkdwn: false,
    content: cutForDiscord(escapeDiscordMarkdown(content)),
    allowed_mentions: { parse: [] },
  }
}

/** Leaves links alone, since Discord takes a backslash in one as part of the address. */
function escapeDiscordMarkdown(text: string): string {
  return text.replace(/(https?:\/\/[^\s<]+)|[\\*_~`|<]|^[#>-]/gm, (found, link) => link ?? `\\${found}`)
}

/** The zero-width space keeps Mattermost from alerting everyone for "@all" in a title. */
function mattermostBody({ text }: Texts): object {
  return { text: text.replaceAll('@', '@\u200B') }
}

function teamsBody({ content }: Texts): object {
  const lines = content.split('\n')
  const url = /^https?:\S+$/.test(lines.at(-1) ?? '') ? lines.pop() : undefined

  // Not translated: a code of Teams.
  const openUrlAction = 'Action.OpenUrl'
  const card = {
    type: 'AdaptiveCard',
    version: '1.2',
    // Use a TextRun, because Teams would read the text of a TextBlock as Markdown.
    body: lines.map((line) => ({ type: 'RichTextBlock', inlines: [{ type: 'TextRun', text: line }] })),
    actions: url ? [{ type: openUrlAction, title: tIn('verb', 'Open'), url }] : [],
  }

  const attachment = { contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content: card }
  return { type: 'message', attachments: [attachment] }
}
