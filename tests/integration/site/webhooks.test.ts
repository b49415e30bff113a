import { createHmac } from 'node:crypto'
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { createEvent, publishEvent } from '#domains/events/edit/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody, type RsvpAction } from '#domains/events/schema'
import { publishNotes, startNotes } from '#domains/notes/editing/commands'
import { queueWebhookDeliveries } from '#domains/organize/commands-webhooks'
import { getToDos } from '#domains/organize/organizer-to-dos'
import {
  addWebhook,
  deliverWebhookMessage,
  removeWebhook,
  resendWebhookMessage,
  testWebhook,
} from '#domains/site/webhooks/commands'
import { getWebhooks } from '#domains/site/webhooks/queries'
import { webhookBody } from '#domains/site/webhooks/schema'
import type { WebhookKind } from '#domains/site/webhooks/view'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { webhookHeaders } from '#lib/auth/webhook-key'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { startWorker } from '#lib/jobs/worker'
import { jobs } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, valued } from '#tests/support/community/factories'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a webhook did not take a message', 'Failed task')

type Got = { headers: IncomingHttpHeaders; body: string }

type Answer = { status: number; text?: string; headers?: Record<string, string> }

const servers: Server[] = []
afterEach(() => Promise.all(servers.splice(0).map((server) => new Promise((done) => server.close(done)))))

/** A program on this machine that answers webhooks with these statuses in turn, then with 200. */
async function aReceiver(...statuses: (number | Answer)[]): Promise<{ url: string; got: Got[] }> {
  const got: Got[] = []
  const server = createServer(async (request, response) => {
    let body = ''
    for await (const chunk of request) body += chunk
    got.push({ headers: request.headers, body })
    const next = statuses.shift() ?? 200
    const { status, headers, text = 'heard' }: Answer = typeof next === 'number' ? { status: next } : next
    response.writeHead(status, headers).end(text)
  })
  servers.push(server)
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/hook`, got }
}

/** Saved directly, without the checks of the command. */
const aWebhook = async (url: string, ...kinds: WebhookKind[]) =>
  (await db().webhook.create({ data: { id: newId(), url, kinds } })).id

const usual = env()
const allow = (...webhookHosts: string[]) => setEnv({ ...usual, webhookHosts })
beforeEach(() => allow('127.0.0.1'))
afterEach(() => setEnv(usual))

/** Runs the jobs that tell webhooks, then one attempt for each message. */
async function tell(last = true): Promise<void> {
  const facts = await db().$queryRaw<{ payload: Parameters<typeof queueWebhookDeliveries>[0] }[]>`
    SELECT payload FROM graphile_worker._private_jobs j JOIN graphile_worker._private_tasks t ON t.id = j.task_id
     WHERE t.identifier = 'tell-webhooks' ORDER BY j.id`
  for (const { payload } of facts) await queueWebhookDeliveries(payload)
  const waiting = await db().webhookDelivery.findMany({ where: { sentAt: null }, orderBy: { createdAt: 'asc' } })
  for (const { id } of waiting) await deliverWebhookMessage(id, { attempt: 1, last }).catch(() => undefined)
}

it('tells a program when an event is published, an RSVP changes, and notes are published', async () => {
  const { url, got } = await aReceiver()
  const id = await aWebhook(url, 'event.published', 'rsvp.changed', 'notes.published')
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const when = { date: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  const typed = { ...when, title: 'Chat', mode: 'online', joinUrl: 'https://example.org/room' }
  const event = valued(await createEvent(olga, eventBody.parse(typed)))
  valued(await publishEvent(olga, event.id))
  valued(await rsvpAsMember(ana, event.id))
  valued(await cancelRsvpAsMember(ana, event.id))
  const past = await anEvent({ startsAt: new Date('2026-01-01T10:00Z'), endsAt: new Date('2026-01-01T11:00Z') })
  valued(await startNotes(olga, past.id))
  valued(await publishNotes(olga, past.id, { markdown: 'Tea.', revision: 0 }))
  await tell()
  const bodies = got.map(({ body }) => JSON.parse(body))
  expect(bodies.map(({ type, data }) => [type, data.rsvp?.status])).toEqual([
    ['event.published', undefined],
    ['rsvp.changed', 'going'],
    ['rsvp.changed', 'cancelled'],
    ['notes.published', undefined],
  ])
  expect(bodies[0]).toMatchObject({ data: { event: { slug: event.slug } }, content: expect.stringContaining('Chat') })
  const { headers, body } = got[0] as Got
  const [messageId, at] = [String(headers['webhook-id']), Number(headers['webhook-timestamp'])]
  expect(headers).toMatchObject(webhookHeaders(id, { messageId, body }, new Date(at * 1000)))
  const all = got.map((one) => one.body).join()
  for (const secret of ['https://example.org/room', ana.email, '"Ana"']) expect(all).not.toContain(secret)
})

it('tells once of each change to an RSVP: in person or online, people that come along, and answers', async () => {
  const { url, got } = await aReceiver()
  await aWebhook(url, 'rsvp.changed')
  const seats = { mode: 'hybrid', place: 'Room 5', separateSeats: true, plusOnes: 2, questions: 'Lunch? Yes | No' }
  const event = await anEvent(seats)
  const { link } = await aRequest(event, 'ana@example.org')
  const act = async (action: RsvpAction) => valued(await actByRsvpLink(visitor, link, action, 'a test'))
  await act({ action: 'confirm', name: 'Ana', mode: 'in-person', answer1: 'Yes' })
  await act({ action: 'switch', mode: 'online', wait: false })
  await act({ action: 'party', plusOnes: 1 })
  await act({ action: 'answer', answer1: 'No' })
  // These change nothing.
  await act({ action: 'party', plusOnes: 1 })
  await act({ action: 'answer', answer1: 'No' })
  await tell()
  const said = got.map(({ body }) => JSON.parse(body))
  expect(said.map(({ content }) => content.split(':')[0])).toEqual([
    'Someone has a seat',
    ...Array(3).fill('Someone changed their RSVP'),
  ])
  expect(said.at(-1).data.rsvp).toMatchObject({ status: 'going', mode: 'online', plusOnes: 1 })
  expect(got.map(({ body }) => body).join()).not.toContain('Lunch')
})

it('writes no job unless a webhook wants the news', async () => {
  await aWebhook('https://example.org/', 'notes.published')
  valued(await rsvpAsMember(await aMember('Ana'), (await anEvent()).id))
  expect(await jobs()).not.toContain('tell-webhooks')
})

it('tries again with the same message until it arrives', async () => {
  const { url, got } = await aReceiver(500, 503)
  await aWebhook(url, 'rsvp.changed')
  valued(await rsvpAsMember(await aMember('Ana'), (await anEvent()).id))
  await tell(false)
  const [{ id } = { id: '' }] = await db().webhookDelivery.findMany()
  await expect(deliverWebhookMessage(id, { attempt: 2, last: false })).rejects.toThrow('not accepted')
  await deliverWebhookMessage(id, { attempt: 3, last: false })
  await deliverWebhookMessage(id, { attempt: 4, last: false })
  expect(got).toHaveLength(3)
  expect(new Set(got.map(({ headers, body }) => `${headers['webhook-id']} ${body}`)).size).toBe(1)
  const { deliveries } = valued(await getWebhooks(await aMember('Olga', 'organizer')))
  expect(deliveries).toMatchObject([{ state: 'sent', tries: 3, lastError: null }])
})

it('gives up after the last attempt, until an organizer sends the message again', async () => {
  const { url, got } = await aReceiver(404)
  await aWebhook(url, 'rsvp.changed')
  valued(await rsvpAsMember(await aMember('Ana'), (await anEvent()).id))
  await tell()
  const olga = await aMember('Olga', 'organizer')
  const [failed] = valued(await getWebhooks(olga)).deliveries
  expect(failed).toMatchObject({ state: 'failed', lastError: 'The server answered 404: heard' })
  valued(await resendWebhookMessage(olga, failed?.id ?? ''))
  expect(codeOf(await resendWebhookMessage(olga, failed?.id ?? ''))).toBe('not-failed')
  await deliverWebhookMessage(failed?.id ?? '', { attempt: 1, last: true })
  expect(got).toHaveLength(2)
})

it('sends nothing more after 410 Gone', async () => {
  const { url, got } = await aReceiver(410)
  const id = await aWebhook(url, 'rsvp.changed')
  const event = await anEvent()
  valued(await rsvpAsMember(await aMember('Ana'), event.id))
  await tell(false)
  valued(await rsvpAsMember(await aMember('Bo'), event.id))
  await tell(false)
  expect(got).toHaveLength(1)
  expect(valued(await getWebhooks(await aMember('Olga', 'organizer'))).webhooks).toMatchObject([{ id, stopped: true }])
})

async function twoRsvps(title = 'Chat'): Promise<void> {
  const event = await anEvent({ title })
  for (const name of ['Ana', 'Bo']) valued(await rsvpAsMember(await aMember(name), event.id))
}

it('stops at once for a webhook that was deleted in Discord, until a test succeeds', async () => {
  const { url, got } = await aReceiver({ status: 404, text: '{"message": "Unknown Webhook", "code": 10015}' })
  const id = await aWebhook(url, 'rsvp.changed')
  await twoRsvps()
  await tell(false)
  expect(got).toHaveLength(1)
  const olga = await aMember('Olga', 'organizer')
  expect(valued(await getWebhooks(olga))).toMatchObject({
    webhooks: [{ stopped: true }],
    deliveries: [{ state: 'failed' }, { state: 'failed' }],
  })
  const toDos = async () => (await getToDos(olga)).filter(({ kind }) => kind === 'stopped-webhooks')
  expect(await toDos()).toMatchObject([{ count: 1 }])

  valued(await testWebhook(olga, id))
  expect(valued(await getWebhooks(olga)).webhooks).toMatchObject([{ stopped: false }])
  expect(await toDos()).toEqual([])
})

it('holds back all messages for as long as Retry-After asks, and still gives up in the end', async () => {
  const busy = { status: 429, headers: { 'retry-after': '3600' } }
  const { url, got } = await aReceiver(busy, 200, busy)
  await aWebhook(url, 'rsvp.changed')
  await twoRsvps()
  await tell(false)
  await tell(false)
  expect(got).toHaveLength(1)
  const waits = await db().$queryRaw`
    SELECT round(extract(epoch FROM run_at - now()) / 600)::int * 10 AS minutes
      FROM graphile_worker.jobs WHERE task_identifier = 'send-webhook'`
  expect(waits).toEqual([{ minutes: 60 }, { minutes: 60 }])
  await db().webhook.updateMany({ data: { pausedUntil: new Date() } })
  await db().webhookDelivery.updateMany({ data: { tries: 11 } })
  await tell(false)
  const { deliveries } = valued(await getWebhooks(await aMember('Olga', 'organizer')))
  expect(deliveries.map(({ state }) => state).sort()).toEqual(['failed', 'sent'])
})

it('sends and signs the format that an organizer chose', async () => {
  const { url, got } = await aReceiver()
  const olga = await aMember('Olga', 'organizer')
  valued(await addWebhook(olga, { url: 'https://chat.example.org/', kinds: ['rsvp.changed'], format: 'text' }))
  const [{ id } = { id: '' }] = await db().webhook.updateManyAndReturn({ data: { url } })
  await twoRsvps('Tea for @all')
  await tell()
  const { headers, body } = got[0] as Got
  expect(JSON.parse(body)).toEqual({ text: expect.stringContaining('Tea for @\u200Ball') })
  const [messageId, at] = [String(headers['webhook-id']), Number(headers['webhook-timestamp'])]
  expect(headers).toMatchObject(webhookHeaders(id, { messageId, body }, new Date(at * 1000)))
})

it('connects to public addresses only, and says so in the log', async () => {
  allow()
  const olga = await aMember('Olga', 'organizer')
  const { url, got } = await aReceiver()
  const named = url.replace('127.0.0.1', 'localhost')
  for (const address of [url, named]) valued(await testWebhook(olga, await aWebhook(address)))
  expect(got).toEqual([])
  const { deliveries } = valued(await getWebhooks(olga))
  expect(deliveries.map(({ lastError }) => lastError)).toEqual(
    Array(2).fill(expect.stringMatching(/^This address isn’t on the public internet\..* WEBHOOK_HOSTS/)),
  )
  for (const address of [url, named, 'http://2130706433/', 'http://[::1]/', 'http://10.0.0.1/'])
    expect(codeOf(await addWebhook(olga, { url: address, kinds: ['rsvp.changed'] })), address).toBe('not-public')
})

it('follows no redirect, not even from an allowed host', async () => {
  const other = await aReceiver()
  const { url, got } = await aReceiver({ status: 307, headers: { location: other.url } })
  const olga = await aMember('Olga', 'organizer')
  valued(await testWebhook(olga, await aWebhook(url)))
  expect([got.length, other.got]).toEqual([1, []])
  expect(valued(await getWebhooks(olga)).deliveries).toMatchObject([{ state: 'failed' }])
})

it('allows only the host and port that WEBHOOK_HOSTS names, and names the setting', async () => {
  const [{ url }, other] = [await aReceiver(), await aReceiver()]
  const olga = await aMember('Olga', 'organizer')
  const add = (address: string) => addWebhook(olga, { url: address, kinds: ['rsvp.changed'] })
  allow(new URL(url).host, 'chat:443')
  for (const address of [url, 'https://CHAT/hooks']) valued(await add(address))
  for (const address of [other.url, url.replace('127.0.0.1', 'localhost'), 'http://chat/', 'https://chat@inner/'])
    expect(await add(address), address).toMatchObject({
      failure: { message: expect.stringContaining('WEBHOOK_HOSTS') },
    })
  valued(await testWebhook(olga, await aWebhook(other.url)))
  expect(other.got).toEqual([])
})

it('delivers from the form through the worker to a host in the hosts file, signed, and again after a failure', async () => {
  const receiver = await aReceiver(503)
  const url = receiver.url.replace('127.0.0.1', 'localhost')
  allow(new URL(url).host)
  const olga = await aMember('Olga', 'organizer')
  valued(await addWebhook(olga, webhookBody.parse({ url, format: 'standard', 'rsvp.changed': 'on' })))
  const worker = await startWorker({
    'tell-webhooks': workers['tell-webhooks'],
    'send-webhook': workers['send-webhook'],
  })
  onTestFinished(() => worker.stop())
  valued(await rsvpAsMember(await aMember('Ana'), (await anEvent()).id))
  const shown = async () => valued(await getWebhooks(olga))
  await expect.poll(shown).toMatchObject({ deliveries: [{ state: 'sent', tries: 2, lastError: null }] })
  const key = Buffer.from((await shown()).webhooks[0]?.secret.replace('whsec_', '') ?? '', 'base64')
  expect(receiver.got.map(({ body }) => JSON.parse(body).type)).toEqual(['rsvp.changed', 'rsvp.changed'])
  expect(new Set(receiver.got.map(({ headers }) => headers['webhook-id'])).size).toBe(1)
  for (const { headers, body } of receiver.got) {
    const signed = `${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`
    expect(headers['webhook-signature']).toBe(`v1,${createHmac('sha256', key).update(signed).digest('base64')}`)
  }
})

it('is for organizers only', async () => {
  const [ana, olga] = [await aMember('Ana'), await aMember('Olga', 'organizer')]
  const hook = { url: 'https://hooks.example.org/x', kinds: ['event.published' as const] }
  valued(await addWebhook(olga, hook))
  const [{ id } = { id: '' }] = valued(await getWebhooks(olga)).webhooks
  for (const refused of [addWebhook(ana, hook), removeWebhook(ana, id), testWebhook(ana, id), getWebhooks(ana)])
    expect(codeOf(await refused)).toBe('organizers-only')
  valued(await removeWebhook(olga, id))
  expect(codeOf(await testWebhook(olga, id))).toBe('no-such-webhook')
})
