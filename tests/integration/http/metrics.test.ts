import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { db, transaction } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { measureRequests } from '#lib/metrics/requests'
import { trackStream } from '#lib/realtime/open-stream-registry'
import { aBoard, aGuest, aTopic, run } from '#tests/integration/support/board'
import { switchDatabase } from '#tests/integration/support/other-database'
import { databaseUrl } from '#tests/support/database/database'
import { freePort } from '#tests/support/network/ports'
import { GET } from '../../../app/api/metrics/route.ts'

function ask(loopback: boolean, authorization = ''): Promise<Response> {
  const request = new Request('http://127.0.0.1:3000/api/metrics', { headers: { authorization } })
  const context = { response: {} as ServerResponse, address: '203.0.113.9', loopback, nonce: '' }
  return withRequestContext(context, () => GET(request, { params: Promise.resolve({}) }))
}

/** Each sample's value by its name with labels. */
async function samples(): Promise<Record<string, number>> {
  const lines = (await (await ask(true)).text()).split('\n').filter((line) => line.startsWith('quorum_'))
  return Object.fromEntries(lines.map((line) => line.split(' ')).map(([name, value]) => [name, Number(value)]))
}

/** By how much the work raises the samples whose names match. Other tests of this process count too. */
async function growth(names: RegExp, work: () => Promise<unknown>): Promise<Record<string, number>> {
  const before = await samples()
  await work()
  const grown = Object.entries(await samples()).map(([name, value]) => [name, value - (before[name] ?? 0)] as const)
  return Object.fromEntries(grown.filter(([name, by]) => names.test(name) && by !== 0))
}

it('answers this machine, and others only with the token', async () => {
  const here = await ask(true)
  expect([here.status, here.headers.get('content-type')]).toEqual([200, 'text/plain; version=0.0.4; charset=utf-8'])
  const statuses = (...headers: string[]) => Promise.all(headers.map(async (one) => (await ask(false, one)).status))
  expect(await statuses('', 'Bearer ', 'Bearer null')).toEqual([401, 401, 401])
  const given = env()
  onTestFinished(() => setEnv(given))
  setEnv({ ...given, metricsToken: 'a-token-of-the-test' })
  expect(await statuses('', 'Bearer another', 'a-token-of-the-test')).toEqual([401, 401, 401])
  expect(await statuses('Bearer a-token-of-the-test')).toEqual([200])
})

it('counts requests by kind and status, without their addresses', async () => {
  onTestFinished(measureRequests())
  const server = createServer(({ url }, response) => response.writeHead(url === '/gone' ? 404 : 200).end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const grown = await growth(/^quorum_request_duration_seconds_count/, async () => {
    for (const path of ['/', '/rsvp/a-token', '/gone', '/api/events', '/_next/static/a.js', '/api/boards/b/stream'])
      await fetch(site + path)
    for (const path of ['/settings', '/api/boards/b/commands']) await fetch(site + path, { method: 'POST' })
  })
  const name = (kind: string, status = 200) =>
    `quorum_request_duration_seconds_count{kind="${kind}",status="${status}"}`
  expect(grown).toEqual({
    [name('page')]: 2,
    [name('page', 404)]: 1,
    [name('api')]: 1,
    [name('static')]: 1,
    [name('form')]: 1,
    [name('command')]: 1,
  })
})

it('counts board commands and streams', async () => {
  const boardId = await aBoard()
  const guest = await aGuest(boardId)
  const grown = await growth(/^quorum_(?:board|streams)/, async () => {
    await aTopic(guest, boardId)
    await run(guest, boardId, { type: 'vote', topicId: newId() })
    onTestFinished(trackStream(() => undefined))
  })
  expect(grown).toEqual({
    'quorum_board_commands_total{type="propose",outcome="accepted"}': 1,
    'quorum_board_commands_total{type="vote",outcome="refused"}': 1,
    quorum_streams: 1,
  })
})

it('reports the jobs and emails of the whole site, and the connections in use', async () => {
  const now = new Date()
  const earlier = new Date(Date.now() - 25 * 3_600_000)
  const states = [{}, { sentAt: now }, { sentAt: now }, { failedAt: now }, { createdAt: earlier, sentAt: earlier }]
  const mail = { kind: 'test', recipient: 'ana@example.org', payload: {} }
  await db().outgoingMail.createMany({ data: states.map((state) => ({ id: newId(), ...mail, ...state })) })
  await transaction((tx) => enqueueJob(tx, 'send-mail', { mailId: newId() }))
  expect(await transaction(samples)).toMatchObject({
    quorum_database_up: 1,
    quorum_database_writable: 1,
    quorum_worker_up: 0,
    'quorum_problem{check="jobs"}': 1,
    quorum_last_backup_timestamp_seconds: 0,
    'quorum_jobs{state="waiting"}': 1,
    'quorum_jobs{state="failed"}': 0,
    'quorum_emails{state="waiting"}': 1,
    'quorum_emails{state="sent"}': 2,
    'quorum_emails{state="failed"}': 1,
    'quorum_emails{state="dropped"}': 0,
    'quorum_pool_connections{pool="quorum",state="busy"}': 1,
    'quorum_pool_waiting{pool="quorum"}': 0,
  })
})

it('still answers without a database, and leaves out what it read there', async () => {
  await samples()
  await switchDatabase(Object.assign(new URL(databaseUrl), { port: String(await freePort()) }).href)
  const all = await samples()
  expect(all).toMatchObject({ quorum_database_up: 0, quorum_streams: 0 })
  expect(Object.keys(all).filter((name) => /^quorum_(?:jobs|emails)/.test(name))).toEqual([])
})
