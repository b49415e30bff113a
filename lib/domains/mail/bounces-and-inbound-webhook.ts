import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db, readDatabaseTime, type Tx } from '#lib/db/client'
import type { InboundHook } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { inLanguage } from '#lib/translation/catalogs'
import { hasRepeatedBounces, isDeadAddress, isProbablyDeadAddress, redactSmtpResponse } from './rules-bounce.ts'
import { failureSentences } from './rules-delivery-failures.ts'
import { type BouncedMail, type InboundPost, type InboundStatus, refusalAdvice } from './rules-inbound.ts'
import {
  findBouncedMailId,
  listFailuresSinceLastDelivery,
  markBounced,
  suppressRecipient,
} from './store-suppressed-addresses.ts'

/** Records when the mail provider last called the webhook for incoming email. The Organize pages show this. */
export async function recordInboundWebhookCall(tx: Tx, posted: InboundPost): Promise<void> {
  const now = await readDatabaseTime(tx)
  if (posted.kind === 'refused') await saveInboundWebhookStatus(tx, { refusedAt: now, refusal: posted.refusal })
  else await saveInboundWebhookStatus(tx, posted.kind === 'email' ? { emailAt: now } : { reportAt: now })
}

/**
 * Marks an email as bounced, and blocks the recipient's address if it no longer exists. Anyone can forge a bounce, so
 * one that doesn't name the id of an email we sent is ignored, and the result is false.
 */
export async function processBounce(tx: Tx, bounce: BouncedMail): Promise<boolean> {
  const mailId = await findBouncedMailId(tx, bounce.ids)
  if (!mailId) return false
  const response = redactSmtpResponse(bounce.reason || bounce.status)
  const reason = inLanguage('en-US', () =>
    response ? failureSentences.bounced(response) : failureSentences.bouncedWithoutReason(),
  )
  await markBounced(tx, mailId, { lastError: reason, errorResponse: response || null })
  const isDead =
    isDeadAddress(bounce) ||
    (isProbablyDeadAddress(response) && hasRepeatedBounces(await listFailuresSinceLastDelivery(tx, mailId)))
  if (isDead) await suppressRecipient(tx, mailId, reason)
  return true
}

/** Whether calendar replies reach the site. The inbound webhook needs its secret, and must have received an email. */
export async function receivesCalendarReplies(tx: Tx): Promise<boolean> {
  return env().mailInboundSecret !== null && Boolean((await readInboundWebhookStatus(tx))?.emailAt)
}

/** Returns what the webhook for incoming email last received; null unless the actor is an organizer. */
export async function getInboundStatus(actor: Actor): Promise<InboundStatus | null> {
  if (!isOrganizer(actor)) return null
  const { emailAt = null, reportAt = null, refusedAt, refusal } = (await readInboundWebhookStatus(db())) ?? {}
  const status = { on: env().mailInboundSecret !== null, emailAt, reportAt }
  if (!refusedAt || !refusal) return { ...status, refused: null }
  const latest = [emailAt, reportAt].every((at) => !at || at <= refusedAt)
  return { ...status, refused: { at: refusedAt, advice: refusalAdvice[refusal], latest } }
}

async function readInboundWebhookStatus(tx: Tx): Promise<InboundHook | null> {
  return tx.inboundHook.findUnique({ where: { id: 1 } })
}

async function saveInboundWebhookStatus(tx: Tx, data: Partial<Omit<InboundHook, 'id'>>): Promise<void> {
  await tx.inboundHook.upsert({ where: { id: 1 }, create: { id: 1, ...data }, update: data })
}
