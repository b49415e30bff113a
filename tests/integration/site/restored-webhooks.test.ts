import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it, vi } from 'vitest'
import { cancelEvent } from '#domains/events/edit/commands'
import { addWebhook, resendWebhookMessage, testWebhook } from '#domains/site/webhooks/commands'
import { getWebhooks } from '#domains/site/webhooks/queries'
import { addDeliveries } from '#domains/site/webhooks/store'
import type { Member } from '#lib/auth/actor'
import { ensureInitialData } from '#lib/cli/serve/initial-data'
import { restoreBackup } from '#lib/db/backup/restore'
import { saveBackup } from '#lib/db/backup/save-and-rotate'
import { db } from '#lib/db/client'
import { type Env, env, setEnv } from '#lib/env'
import { aDatabaseFor, backupFileOf } from '#tests/integration/db/released-site'
import { switchDatabase } from '#tests/integration/support/other-database'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

let olga: Member
let folder: string
let receiver: string
/** The path of each request to the receiver. */
let heard: string[]

beforeEach(async () => {
  heard = []
  const server = createServer((request, response) => {
    heard.push(request.url ?? '')
    response.end()
  })
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  receiver = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  folder = await mkdtemp(join(tmpdir(), 'quorum-webhooks-'))

  const usual = env()
  setEnv({ ...usual, webhookHosts: ['127.0.0.1'] })
  olga = await aMember('Olga', 'organizer')
  for (const format of ['slack', 'standard'] as const)
    valued(await addWebhook(olga, { url: `${receiver}/${format}`, kinds: ['event.changed'], format }))

  return async () => {
    vi.unstubAllEnvs()
    setEnv(usual)
    server.close()
    await rm(folder, { recursive: true })
  }
})

/** Continues in a restored copy of the database. */
async function moveTo(mode: Env['mode'], backup?: string): Promise<void> {
  const file = backup ?? (await saveBackup(folder, env().directUrl)).file
  const url = await aDatabaseFor(file)

  vi.stubEnv('SITE_URL', mode === 'production' ? 'https://meet.example.org' : '')
  await restoreBackup(url, file)
  await switchDatabase(url)
  if (mode === 'production') await ensureInitialData({ ...env(), mode })
}

const cancelAnEvent = async () => valued(await cancelEvent(olga, (await anEvent()).id, 'No room.'))

it('sends only to new webhooks from a copy in local mode', async () => {
  await addDeliveries(db(), { messageId: 'msg_waiting', kind: 'event.changed', body: '{}' }, ['standard'])
  const waiting = await db().webhookDelivery.findFirstOrThrow()
  await moveTo('local')
  valued(await addWebhook(olga, { url: `${receiver}/new`, kinds: ['event.changed'], format: 'slack' }))

  await cancelAnEvent()
  await runDueJobs()
  const refused = [await testWebhook(olga, waiting.webhookId), await resendWebhookMessage(olga, waiting.id)]

  expect(heard).toEqual(['/new'])
  expect(refused.map(codeOf)).toEqual(['silent-webhook', 'silent-webhook'])
  expect(valued(await getWebhooks(olga)).webhooks.map(({ silent }) => silent)).toEqual([true, true, false])
})

it('sends again in production, but nothing that happened in local mode', async () => {
  await moveTo('local')
  await cancelAnEvent()
  await runDueJobs()
  // The jobs of this one are still waiting in the backup.
  await cancelAnEvent()

  await moveTo('production')
  await runDueJobs()
  expect([heard, await db().webhookDelivery.count()]).toEqual([[], 0])

  await cancelAnEvent()
  await runDueJobs()
  expect(heard.toSorted()).toEqual(['/slack', '/standard'])
})

it('keeps waiting news on a move between servers', async () => {
  await cancelAnEvent()

  await moveTo('production')
  await runDueJobs()

  expect(heard.toSorted()).toEqual(['/slack', '/standard'])
})

it('silences the webhooks of an earlier release', async () => {
  await moveTo('local', backupFileOf('0.9.0'))

  expect(await db().webhook.findMany({ distinct: 'silent' })).toMatchObject([{ silent: true }])
})
