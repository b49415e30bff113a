import { mayEditSite } from '#domains/site/policy'
import { getSite } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { webhookHeaders } from '#lib/auth/webhook-key'
import { transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { postToExternalUrl } from '#lib/http/outgoing/post-to-external-url'
import { isPrivateHost } from '#lib/http/outgoing/public-ip-check'
import { newId } from '#lib/ids'
import type { Attempt } from '#lib/jobs/worker'
import { log } from '#lib/log'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { inLanguage } from '#lib/translation/catalogs'
import { t } from '#lib/translation/t'
import {
  convertWebhookBody,
  deliveryOutcomeOf,
  deliveryUrlOf,
  describeDeliveryError,
  isAllowedHost,
  notPublicReason,
  notSentInLocalMode,
  retryAfterDate,
  webhookBody,
} from './rules.ts'
import type { WebhookInput } from './schema.ts'
import * as store from './store.ts'
import { maxWebhooks, silentWebhookReason } from './view.ts'

const wrongUrl = (code: string, message: string) => fail('invalid', code, message, { fields: { url: [message] } })
const silentWebhook = () => fail('conflict', 'silent-webhook', silentWebhookReason())

/** Adds a webhook without resolving its host. DNS can change, so each delivery checks that the IP is public. */
export async function addWebhook(
  actor: Actor,
  { url, kinds, format = 'standard' }: WebhookInput,
): Promise<Result<null>> {
  if (!mayEditSite(actor)) return organizersOnly(t('Only organizers can manage webhooks.'))
  if (isPrivateHost(new URL(url).hostname) && !isAllowedHost(url, env().webhookHosts))
    return wrongUrl('not-public', notPublicReason())
  return transaction(async (tx) => {
    if ((await store.listWebhooks(tx)).length >= maxWebhooks)
      return wrongUrl(
        'too-many-webhooks',
        t('You already have {max} webhooks. Remove one first.', { max: maxWebhooks }),
      )
    await store.createWebhook(tx, { url, kinds, format })
    await recordAuditEntry(tx, actor, { act: 'webhook-added', subject: 'site' })
    return ok(null)
  })
}

/** Removes a webhook and its delivery log. Removing it a second time changes nothing. */
export async function removeWebhook(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditSite(actor)) return organizersOnly(t('Only organizers can manage webhooks.'))
  return transaction(async (tx) => {
    if (await store.deleteWebhook(tx, id))
      await recordAuditEntry(tx, actor, { act: 'webhook-removed', subject: 'site' })
    return ok(null)
  })
}

/** Sends a test message to a webhook immediately. The result appears in the delivery log. */
export async function testWebhook(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditSite(actor)) return organizersOnly(t('Only organizers can manage webhooks.'))
  if (await store.isWebhookSilent(id)) return silentWebhook()

  const { name } = await getSite()
  const text = t('A test from {community}. It works!', { community: name })
  const body = webhookBody('webhook.test', new Date().toISOString(), {}, text)
  const deliveryId = await transaction(async (tx) => {
    const added = await store.addDelivery(tx, id, { messageId: `msg_${newId()}`, kind: 'webhook.test', body })
    if (added) await recordAuditEntry(tx, actor, { act: 'webhook-tested', subject: 'site' })
    return added
  })
  if (!deliveryId) return fail('not-found', 'no-such-webhook', t('We can’t find that webhook.'))
  await attemptDelivery(deliveryId, true)
  return ok(null)
}

/** Queues a failed message again. */
export async function resendWebhookMessage(actor: Actor, deliveryId: string): Promise<Result<null>> {
  if (!mayEditSite(actor)) return organizersOnly(t('Only organizers can manage webhooks.'))
  if (await store.isDeliveryToSilentWebhook(deliveryId)) return silentWebhook()

  return transaction(async (tx) => {
    if (!(await store.retryDelivery(tx, deliveryId)))
      return fail('conflict', 'not-failed', t('That message arrived, or is still on its way.'))
    await recordAuditEntry(tx, actor, { act: 'webhook-sent-again', subject: 'site' })
    return ok(null)
  })
}

/** The job `send-webhook`: one delivery attempt. A failure throws, so that the job is retried with backoff. */
export async function deliverWebhookMessage(deliveryId: string, { last }: Attempt): Promise<void> {
  if (!(await store.postponeDelivery(deliveryId))) await attemptDelivery(deliveryId, last)
}

/** The most attempts per delivery. The delivery's row counts them, because the job's count resets when postponed. */
const maxTries = 12

async function attemptDelivery(deliveryId: string, last: boolean): Promise<void> {
  const message = await store.beginDelivery(deliveryId)
  if (!message) return
  if (await store.isWebhookSilent(message.webhookId))
    return store.saveDeliveryResult(deliveryId, {
      failedAt: new Date(),
      lastError: inLanguage('en-US', notSentInLocalMode),
    })

  const { webhookId, messageId, tries } = message
  const url = deliveryUrlOf(message.url, message.format)
  const body = convertWebhookBody(message.body, message.format)
  const headers = {
    'content-type': 'application/json',
    'user-agent': 'Quorum',
    ...webhookHeaders(webhookId, { messageId, body }, new Date()),
  }
  const isOwn = isAllowedHost(url, env().webhookHosts)
  // Errors are stored in English, and translated when they are shown.
  const { outcome, error, pausedUntil } = await postToExternalUrl(url, headers, body, isOwn).then(
    (answer) => ({
      ...inLanguage('en-US', () => deliveryOutcomeOf(answer)),
      pausedUntil: retryAfterDate(answer.retryAfter, new Date()),
    }),
    (failure: unknown) => ({
      outcome: 'failed' as const,
      error: inLanguage('en-US', () => describeDeliveryError(failure)),
      pausedUntil: null,
    }),
  )
  if (outcome === 'sent') {
    await store.saveDeliveryResult(deliveryId, { sentAt: new Date(), lastError: null })
    if (message.kind === 'webhook.test') await store.reenableWebhook(webhookId)
    return
  }
  if (outcome === 'gone') await store.disableWebhook(webhookId, error)
  if (pausedUntil) await store.pauseWebhook(webhookId, pausedUntil)
  const final = last || tries >= maxTries || outcome === 'gone'
  await store.saveDeliveryResult(deliveryId, { lastError: error, ...(final && { failedAt: new Date() }) })
  log().warn({ deliveryId, final }, 'a webhook did not take a message')
  if (!final) throw new Error(`webhook message ${deliveryId} was not accepted`)
}
