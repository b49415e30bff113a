import { once } from 'node:events'
import { openSync } from 'node:fs'
import { type IncomingMessage, request } from 'node:http'
import { type APIRequestContext, expect } from '@playwright/test'
import { Client } from 'pg'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { readFrames } from '#tests/support/network/sse'
import { OwnSite } from '#tests/support/sites/own-site'
import { sendCommand } from '#tests/support/sites/requests'
import { signInByApi } from '#tests/support/sites/site'

let site: OwnSite
let moderator: APIRequestContext

test.describe.configure({ mode: 'serial' })
test.beforeAll(async ({ playwright }) => {
  // These tests make the site fail, so its errors go to a file.
  site = await OwnSite.startWithSample('restart', undefined, openSync('tests/.results/restart.log', 'w'))
  moderator = await playwright.request.newContext({ baseURL: site.url })
  await signInByApi(moderator, 'organizer')
})
test.afterAll(async () => {
  await moderator.dispose()
  await site.remove()
})

const commands = async (boardId: string, type: string) =>
  (await site.rows<{ at: Date }>('SELECT at FROM "BoardCommand" WHERE "boardId" = $1 AND type = $2', boardId, type))
    .length
const endsAt = async (boardId: string) =>
  (await site.rows<{ at: Date | null }>('SELECT "timeboxEndsAt" AS at FROM "Board" WHERE id = $1', boardId))[0]?.at

const moderate = (boardId: string, command: object) => sendCommand(moderator, boardId, command)

/** Returns the id of the board's only topic, which has not started yet. */
async function startDiscussion(boardId: string): Promise<string> {
  const topicId = await moderate(boardId, { type: 'propose', title: 'Who owns the clock?' })
  await moderate(boardId, { type: 'set-phase', phase: 'discussing' })
  return topicId
}

test('a kill during an event keeps the unsent note and the end of the timebox', async ({ browser }) => {
  const { id, slug } = await site.meeting('A timebox and a kill')
  // Online, the vote would stop waiting for both people if the restart took a minute.
  await site.rows(`UPDATE "Event" SET mode = 'in-person', place = 'Room 1' WHERE id = $1`, id)
  const topicId = await startDiscussion(id)

  await using guest = await browser.newPage({ baseURL: site.url })
  await guest.request.post(`/api/boards/${id}/participants`, { data: { id: newId(), name: 'Grace' } })
  await guest.goto(`/events/${slug}/board`)
  await expect(guest.locator('.connection.on')).toBeVisible()
  await site.rows(
    'UPDATE "Board" SET ladder = ARRAY[5, 180], "romanVoteSeconds" = 0, version = version + 1 WHERE id = $1',
    id,
  )
  await moderate(id, { type: 'start-topic', topicId })
  const note = guest.getByLabel('Add a note to Who owns the clock?')
  await note.fill('Nobody does.')
  const end = await endsAt(id)
  expect(end).toEqual(expect.any(Date))

  expect(await site.stop('SIGKILL')).toBeNull()
  expect(await endsAt(id)).toEqual(end)
  await note.press('Enter')
  // The note is shown at once and waits to be sent, with its original id.
  await expect(guest.getByText('Nobody does.')).toBeVisible()
  await expect(guest.locator('.connection.away')).toContainText('1 change waiting')

  await site.start()
  await expect(guest.locator('.connection.on')).toBeVisible({ timeout: 30_000 })
  await expect.poll(() => commands(id, 'add-line')).toBe(1)
  await expect(guest.getByText('Nobody does.')).toBeVisible()
  expect(await site.rows('SELECT 1 FROM "Line" WHERE "boardId" = $1', id)).toHaveLength(1)
  await expect(guest.getByText('0 of 2 voted, 2 more needed')).toBeVisible({ timeout: 30_000 })
  expect(await site.rows('SELECT 1 FROM "Round" WHERE "boardId" = $1', id)).toHaveLength(1)
  expect(await commands(id, 'time-up')).toBe(1)
})

test('a page that loses the database while rendering answers 503 with its own text', async () => {
  const database = await site.database()
  const holder = new Client({ connectionString: database.url })
  await holder.connect()
  await holder.query('BEGIN')
  await holder.query('LOCK TABLE "Event" IN ACCESS EXCLUSIVE MODE')
  // The page has read everything else by then; the query that waits for these rows loses its connection.
  const cut = async () => {
    // In a transaction, the list of connections stays as it was first read.
    await holder.query('SELECT pg_stat_clear_snapshot()')
    const { rowCount } = await holder.query(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND application_name = 'quorum'`,
    )
    return rowCount ?? 0
  }
  let answer: Response | null = null
  const answered = fetch(`${site.url}/events`).then((response) => {
    answer = response
    return response
  })
  // The site tries again, so several connections are cut.
  const often = { intervals: [50], timeout: 60_000 }
  await expect.poll(async () => (await cut()) === 0 && answer !== null, often).toBe(true)
  await holder.query('ROLLBACK')
  await holder.end()
  await database.stop()
  const { status, headers, text } = await answered.then(async (response) => ({
    status: response.status,
    headers: response.headers,
    text: await response.text(),
  }))
  expect([status, headers.get('retry-after')]).toEqual([503, '5'])
  expect(text).toContain('We can’t reach our database.')
  expect((await fetch(`${site.url}/events`)).status).toBe(200)
})

test('a graceful stop ends streams, answers open requests, finishes the running job and keeps the timebox', async () => {
  const { id: boardId } = await site.meeting('A meeting and a stream')
  await moderate(boardId, { type: 'start-topic', topicId: await startDiscussion(boardId) })
  const end = await endsAt(boardId)
  expect(end).toEqual(expect.any(Date))

  // A running job: its mail waits for the mailbox table, which this test has locked.
  const database = await site.database()
  const holder = new Client({ connectionString: database.url })
  await holder.connect()
  await holder.query('BEGIN')
  await holder.query('LOCK TABLE "LocalMail" IN ACCESS EXCLUSIVE MODE')
  const body = new URLSearchParams({ email: 'grace@example.org' }).toString()
  const form = { 'content-type': 'application/x-www-form-urlencoded', 'content-length': String(body.length) }
  const asked = await fetch(`${site.url}/api/sign-in`, { method: 'POST', headers: form, body, redirect: 'manual' })
  expect(asked.status).toBe(303)
  // Only emails, since a schedule adds a job of its own every five minutes.
  const mailJobs = `SELECT locked_by AS by FROM graphile_worker.jobs WHERE task_identifier = 'send-mail'`
  const jobs = () => site.rows<{ by: string | null }>(mailJobs)
  await expect.poll(async () => (await jobs()).some(({ by }) => by !== null)).toBe(true)

  // A request with half of its body sent, and a stream.
  const slow = request(`${site.url}/api/sign-in`, { method: 'POST', headers: form })
  const answered = once(slow, 'response')
  slow.write(body.slice(0, 5))
  const heard: string[] = []
  const frames = readFrames(`${site.url}/api/boards/${boardId}/stream`, {}, new AbortController().signal)
  await frames.next()

  const ended = site.stop()
  for await (const { event, data } of frames) heard.push(event === 'bye' ? JSON.stringify(data) : event)
  expect(heard.at(-1)).toBe('{"reason":"restart"}')
  expect(await fetch(`${site.url}/api/health`).catch(() => 'refused')).toBe('refused')
  slow.end(body.slice(5))
  const [response] = (await answered) as [IncomingMessage]
  expect(response.statusCode).toBe(303)
  response.resume()
  await holder.query('COMMIT')
  expect(await ended).toBe(0)
  await holder.end()
  expect(await endsAt(boardId)).toEqual(end)
  expect(await site.rows(`SELECT 1 FROM "LocalMail" WHERE recipient = 'grace@example.org'`)).toHaveLength(1)
  // A job that was added in the meantime has not started: it waits for the next worker.
  expect(await jobs()).toEqual([{ by: null }])
  await database.stop()
})
