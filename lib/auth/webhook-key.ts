import { createHmac } from 'node:crypto'
import { signWithSiteKey } from './site-key.ts'

const keyOf = (webhookId: string) => signWithSiteKey('webhook', webhookId)

/** The secret of a webhook, in the form of the Standard Webhooks specification. Derived from the site key, not stored. */
export function webhookSecret(webhookId: string): string {
  return `whsec_${keyOf(webhookId).toString('base64')}`
}

/** The headers that identify and sign a message, by the Standard Webhooks specification. */
export function webhookHeaders(
  webhookId: string,
  { messageId, body }: { messageId: string; body: string },
  now: Date,
): Record<string, string> {
  const at = String(Math.floor(now.getTime() / 1000))
  const signature = createHmac('sha256', keyOf(webhookId)).update(`${messageId}.${at}.${body}`).digest('base64')
  return { 'webhook-id': messageId, 'webhook-timestamp': at, 'webhook-signature': `v1,${signature}` }
}
