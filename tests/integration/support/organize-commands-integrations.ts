import { makeAccessToken, revokeAccessToken } from '#domains/people/account/access-tokens'
import { addWebhook, removeWebhook, resendWebhookMessage, testWebhook } from '#domains/site/webhooks/commands'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aPerson } from '#tests/support/community/factories'
import type { Case } from './organize-commands.ts'

async function aWebhook() {
  const { id } = await db().webhook.create({ data: { id: newId(), url: 'https://127.0.0.1/', kinds: [] } })
  return id
}

/** The commands for access tokens and webhooks. */
export const integrationCommands: Record<string, () => Promise<Case>> = {
  makeAccessToken: async () => {
    const run = (actor: Actor) => makeAccessToken(actor, 'Backup')
    return { run, act: 'token-made', subjectId: null, again: 'ok, again' }
  },
  revokeAccessToken: async () => {
    const [id, { id: personId }] = [newId(), await aPerson('Mo')]
    await db().accessToken.create({ data: { id, personId, name: 'Backup', hash: 'x' } })
    return { run: (actor) => revokeAccessToken(actor, id), act: 'token-revoked', subjectId: null, again: 'ok' }
  },
  addWebhook: async () => {
    const run = (actor: Actor) => addWebhook(actor, { url: 'https://hooks.example.org/', kinds: ['event.published'] })
    return { run, act: 'webhook-added', subjectId: null, again: 'ok, again' }
  },
  removeWebhook: async () => {
    const id = await aWebhook()
    return { run: (actor) => removeWebhook(actor, id), act: 'webhook-removed', subjectId: null, again: 'ok' }
  },
  testWebhook: async () => {
    const id = await aWebhook()
    // Its address is not public, so nothing is sent.
    const run = (actor: Actor) => testWebhook(actor, id)
    return { run, act: 'webhook-tested', subjectId: null, again: 'ok, again' }
  },
  resendWebhookMessage: async () => {
    const [id, webhookId] = [newId(), await aWebhook()]
    const message = { messageId: 'msg_1', kind: 'event.published', body: '{}' }
    await db().webhookDelivery.create({ data: { id, webhookId, ...message, failedAt: new Date() } })
    return {
      run: (actor) => resendWebhookMessage(actor, id),
      act: 'webhook-sent-again',
      subjectId: null,
      again: 'not-failed',
    }
  },
}
