import { clockTimestamp, type Tx } from '#lib/db/client'
import { cleanResponse, isDeadAddress, isProbablyDead, keepsBouncing } from '#lib/mail/rules-bounce'
import { findBounced, listFailedInARow, markBounced, suppressRecipient } from '#lib/mail/store-suppressed'
import type { BouncedMail } from './rules.ts'
import type { InboundPost } from './rules-providers.ts'
import { saveInboundHook } from './store.ts'

/** Records when the mail provider last posted to the inbound hook, which Organize shows. */
export async function recordInboundPost(tx: Tx, posted: InboundPost): Promise<void> {
  const now = await clockTimestamp(tx)
  if (posted.kind === 'refused') await saveInboundHook(tx, { refusedAt: now, refusal: posted.refusal })
  else await saveInboundHook(tx, posted.kind === 'email' ? { emailAt: now } : { reportAt: now })
}

/**
 * Marks a bounced email as failed, and suppresses its recipient if the address is dead. Anyone can send us a bounce, so
 * it only counts if it has the id of one of our emails. Returns whether it does.
 */
export async function processBounce(tx: Tx, bounce: BouncedMail): Promise<boolean> {
  const mailId = await findBounced(tx, bounce.ids)
  if (!mailId) return false
  const response = cleanResponse(bounce.reason || bounce.status)
  const reason = response ? `It came back. The recipient’s server said: ${response}` : 'It came back without a reason.'
  await markBounced(tx, mailId, { lastError: reason, errorResponse: response || null })
  const isDead =
    isDeadAddress(bounce) || (isProbablyDead(response) && keepsBouncing(await listFailedInARow(tx, mailId)))
  if (isDead) await suppressRecipient(tx, mailId, reason)
  return true
}
