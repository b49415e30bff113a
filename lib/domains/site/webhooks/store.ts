import { db, type Tx } from '#lib/db/client'
import { deleteJobsOfTasks } from '#lib/db/job-queue-sql'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { chatFormats, type DeliveryView, type WebhookFormat, type WebhookKind } from './view.ts'

/** All webhooks, oldest first. */
export async function listWebhooks(
  tx: Tx,
): Promise<
  { id: string; url: string; kinds: string[]; format: WebhookFormat; stoppedAt: Date | null; silent: boolean }[]
> {
  return tx.webhook.findMany({
    select: { id: true, url: true, kinds: true, format: true, stoppedAt: true, silent: true },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
  })
}

export async function createWebhook(
  tx: Tx,
  webhook: { url: string; kinds: WebhookKind[]; format: WebhookFormat },
): Promise<void> {
  await tx.webhook.create({ data: { id: newId(), ...webhook } })
}

/** Deletes a webhook with its log. Returns false if there was none. */
export async function deleteWebhook(tx: Tx, id: string): Promise<boolean> {
  return (await tx.webhook.deleteMany({ where: { id } })).count === 1
}

export type Message = { messageId: string; kind: string; body: string }

export async function hasActiveChat(tx: Tx): Promise<boolean> {
  return (await tx.webhook.count({ where: { stoppedAt: null, format: { in: [...chatFormats] } } })) > 0
}

/**
 * Saves a delivery for each webhook that has one of these formats and wants the message's kind, and enqueues a job to send
 * it. Skips a webhook that is silent, or has a message with the same id.
 */
export async function addDeliveries(tx: Tx, message: Message, formats: readonly WebhookFormat[]): Promise<void> {
  const wanted = await tx.webhook.findMany({
    where: { stoppedAt: null, silent: false, kinds: { has: message.kind }, format: { in: [...formats] } },
    select: { id: true },
  })
  for (const { id: webhookId } of wanted) {
    const id = newId()
    const made = await tx.webhookDelivery.createMany({ data: [{ id, webhookId, ...message }], skipDuplicates: true })
    if (made.count === 1) await enqueueDelivery(tx, id, { webhookId })
  }
}

function enqueueDelivery(tx: Tx, id: string, options: { webhookId: string; runAt?: Date }): Promise<void> {
  return enqueueJob(tx, 'send-webhook', { deliveryId: id }, { key: `webhook:${id}`, ...options })
}

/** Saves a delivery for one webhook, without enqueuing a job. Returns its id; null if there is no such webhook. */
export async function addDelivery(tx: Tx, webhookId: string, message: Message): Promise<string | null> {
  if (!(await tx.webhook.findUnique({ where: { id: webhookId }, select: { id: true } }))) return null
  const id = newId()
  await tx.webhookDelivery.create({ data: { id, webhookId, ...message } })
  return id
}

/** Counts an attempt and returns the message. Null if it was sent, has failed permanently, or its webhook is gone. */
export async function beginDelivery(
  id: string,
): Promise<(Message & { webhookId: string; url: string; format: WebhookFormat; tries: number }) | null> {
  const where = { id, sentAt: null, failedAt: null }
  if ((await db().webhookDelivery.updateMany({ where, data: { tries: { increment: 1 } } })).count === 0) return null
  const found = await db().webhookDelivery.findUnique({
    where: { id },
    include: { webhook: { select: { url: true, format: true } } },
  })
  if (!found) return null
  const { webhookId, messageId, kind, body, tries, webhook } = found
  return { webhookId, messageId, kind, body, tries, ...webhook }
}

export async function saveDeliveryResult(
  id: string,
  result: { sentAt?: Date; failedAt?: Date; lastError: string | null },
): Promise<void> {
  await db().webhookDelivery.updateMany({ where: { id }, data: result })
}

/** Disables a webhook, and marks its waiting messages as failed. */
export async function disableWebhook(id: string, lastError: string | null): Promise<void> {
  await db().webhook.updateMany({ where: { id, stoppedAt: null }, data: { stoppedAt: new Date() } })
  const where = { webhookId: id, sentAt: null, failedAt: null }
  await db().webhookDelivery.updateMany({ where, data: { failedAt: new Date(), lastError } })
}

export async function reenableWebhook(id: string): Promise<void> {
  await db().webhook.updateMany({ where: { id, stoppedAt: { not: null } }, data: { stoppedAt: null } })
}

export async function isWebhookSilent(id: string): Promise<boolean> {
  return (await db().webhook.count({ where: { id, silent: true } })) > 0
}

export async function isDeliveryToSilentWebhook(id: string): Promise<boolean> {
  return (await db().webhookDelivery.count({ where: { id, webhook: { silent: true } } })) > 0
}

/** Lets silent webhooks get messages again. News that still waits is from local mode, and is dropped. */
export async function endWebhookSilence(tx: Tx): Promise<void> {
  const { count } = await tx.webhook.updateMany({ where: { silent: true }, data: { silent: false } })
  if (count > 0) await deleteJobsOfTasks(tx, ['tell-webhooks', 'tell-chats'])
}

/** Delays all messages to a webhook until this time. */
export async function pauseWebhook(id: string, pausedUntil: Date): Promise<void> {
  await db().webhook.updateMany({ where: { id }, data: { pausedUntil } })
}

/** If a delivery's webhook is paused, reschedules its job for the end of the pause. Returns whether it did. */
export async function postponeDelivery(id: string): Promise<boolean> {
  const where = { deliveries: { some: { id } }, pausedUntil: { gt: new Date() } }
  const webhook = await db().webhook.findFirst({ where })
  if (!webhook?.pausedUntil) return false

  await enqueueDelivery(db(), id, { webhookId: webhook.id, runAt: webhook.pausedUntil })
  return true
}

/** Queues a failed message again. Returns false if it had not failed. */
export async function retryDelivery(tx: Tx, id: string): Promise<boolean> {
  const where = { id, failedAt: { not: null } }
  const [delivery] = await tx.webhookDelivery.updateManyAndReturn({ where, data: { failedAt: null, tries: 0 } })
  if (!delivery) return false

  await enqueueDelivery(tx, id, { webhookId: delivery.webhookId })
  return true
}

export async function listDeliveries(limit: number): Promise<DeliveryView[]> {
  const rows = await db().webhookDelivery.findMany({
    include: { webhook: { select: { url: true } } },
    orderBy: [{ createdAt: 'desc' }, { id: 'asc' }],
    take: limit,
  })
  return rows.map(({ id, webhook, kind, createdAt, tries, sentAt, failedAt, lastError }) => ({
    id,
    url: webhook.url,
    kind,
    createdAt,
    tries,
    state: sentAt ? 'sent' : failedAt ? 'failed' : 'waiting',
    lastError,
  }))
}
