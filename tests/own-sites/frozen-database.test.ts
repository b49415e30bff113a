import { execFileSync } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, expect as expectOnPage, request as programs } from '@playwright/test'
import type pg from 'pg'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { newClient } from '#lib/db/connection'
import { type EmbeddedDatabase, startEmbeddedPostgres } from '#lib/db/embedded/start'
import { chromiumArgs, findChromium } from '#tests/support/browser/chromium'
import { type DatabaseRelay, startDatabaseRelay } from '#tests/support/database/database-relay'
import { hasProgram, needs } from '#tests/support/runner/needs'
import { OwnSite } from '#tests/support/sites/own-site'
import { copySample } from '#tests/support/sites/seeded-folder'
import { signInByApi } from '#tests/support/sites/site'

// A database that neither answers nor closes its connections.

const limitMs = 10_000
const outageText = 'We can’t reach our database.'
const needsSignals = needs('SIGSTOP and pgrep', process.platform !== 'win32' && hasProgram('which', 'pgrep'))

let folder: string
let database: EmbeddedDatabase
let relay: DatabaseRelay
let site: OwnSite
let pages: PageRequest[]

type PageRequest = { path: string; headers?: Record<string, string> }

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-frozen-'))
  await copySample(folder)
  database = await startEmbeddedPostgres(folder, { durable: false })
  relay = await startDatabaseRelay(database.url)

  const log = openSync(join(folder, 'site.log'), 'w')
  site = await OwnSite.start('frozen', () => ({ DATABASE_URL: relay.url, LOG_LEVEL: 'warn' }), log)
  closeSync(log)

  pages = [
    { path: '/' },
    { path: '/events' },
    { path: '/events?page=1' },
    { path: '/settings', headers: { cookie: await cookieOf('member') } },
    { path: '/organize', headers: { cookie: await cookieOf('organizer') } },
    { path: '/notes?_rsc', headers: { rsc: '1' } },
  ]
})

afterAll(async () => {
  await site.stop()
  await relay.close()
  await database.stop()

  for (const path of [folder, site.folder]) rmSync(path, { recursive: true, force: true })
})

async function cookieOf(role: 'member' | 'organizer'): Promise<string> {
  const request = await programs.newContext({ baseURL: site.url })
  await signInByApi(request, role)
  const { cookies } = await request.storageState()
  await request.dispose()

  return cookies.map(({ name, value }) => `${name}=${value}`).join('; ')
}

async function load({ path, headers }: PageRequest, timeoutMs = limitMs): Promise<string> {
  const signal = AbortSignal.timeout(timeoutMs)
  const answer = await fetch(site.url + path, { headers: { connection: 'close', ...headers }, signal })
  const isOutagePage = (await answer.text()).includes(outageText) && answer.headers.get('retry-after') === '5'

  return isOutagePage ? `${answer.status} outage` : String(answer.status)
}

/** The different answers to these requests, which are all sent at once. */
async function answersTo(requests: PageRequest[]): Promise<string[]> {
  return [...new Set(await Promise.all(requests.map((one) => load(one))))]
}

const untilAllPagesWork = () => expect.poll(() => answersTo(pages), { timeout: 60_000 }).toEqual(['200'])

/** Stops all of PostgreSQL's processes. Returns the function that lets them continue. */
function freeze(): () => void {
  process.kill(database.pid, 'SIGSTOP')
  const children = execFileSync('pgrep', ['-P', String(database.pid)], { encoding: 'utf8' })
  const stopped = [...children.trim().split('\n').map(Number), database.pid]
  signalAll(stopped, 'SIGSTOP')

  const thaw = () => signalAll(stopped.splice(0), 'SIGCONT')
  onTestFinished(thaw)
  return thaw
}

function signalAll(pids: number[], signal: NodeJS.Signals): void {
  for (const pid of pids) process.kill(pid, signal)
}

/** Returns the connection whose transaction holds the lock. */
async function lockTable(name: string): Promise<pg.Client> {
  const holder = newClient(database.url, 'quorum-test')
  await holder.connect()
  onTestFinished(() => holder.end())
  await holder.query(`BEGIN; LOCK TABLE "${name}"`)

  return holder
}

const siteLog = () => readFileSync(join(folder, 'site.log'), 'utf8')

it('lets a page wait longer than the limit for a database that is only busy', async () => {
  await untilAllPagesWork()
  const holder = await lockTable('Event')

  const answer = load({ path: '/events?page=1' }, 60_000)
  await holder.query(`SELECT pg_sleep(${limitMs / 1000}); COMMIT`)

  expect(await answer).toBe('200')
})

it('shows everyone the outage in time, lets a running export wait, and recovers', needsSignals, async () => {
  // Twice, because a page is cached from its second visit on.
  await untilAllPagesWork()
  await untilAllPagesWork()

  // The lock keeps the export in the middle of a query.
  const holder = await lockTable('Mention')
  const download = load({ path: '/api/organize/export', headers: { cookie: await cookieOf('organizer') } }, 120_000)
  await expect.poll(async () => (await holder.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount).toBe(1)

  const thaw = freeze()
  expect(await answersTo(Array.from({ length: 30 }, () => pages).flat())).toEqual(['503 outage'])
  expect(await answersTo(pages)).toEqual(['503 outage'])
  expect(await load({ path: '/favicon.svg' })).toBe('200')

  thaw()
  await holder.query('COMMIT')
  expect(await download).toBe('200')
  await untilAllPagesWork()
  expect(siteLog()).not.toMatch(/ERR_HTTP_HEADERS_SENT|ERR_STREAM_WRITE_AFTER_END/)
})

it('shows the outage in time after a click, and the page after "Try again"', needsSignals, async () => {
  const browser = await chromium.launch({
    executablePath: findChromium() ?? chromium.executablePath(),
    args: chromiumArgs,
  })
  onTestFinished(() => browser.close())
  const page = await browser.newPage({ baseURL: site.url })
  await signInByApi(page.request, 'organizer')
  await page.goto('/organize')
  await page.waitForFunction(() => 'next' in window && 'router' in (window.next as object))
  const thaw = freeze()

  const routerAnswer = page.waitForResponse((answer) => answer.request().headers().rsc === '1')
  await page.locator('a[href="/organize/events"]:visible').first().click()
  await expectOnPage(page.getByText(outageText)).toBeVisible({ timeout: limitMs })
  expect((await routerAnswer).status()).toBe(503)

  thaw()
  await untilAllPagesWork()
  await page.getByRole('link', { name: 'Try again' }).click()
  await expectOnPage(page.getByRole('heading', { name: 'Events', level: 1 })).toBeVisible()
})

it('shows the outage behind a proxy that drops bytes, and replaces the connections that lost some', async () => {
  await untilAllPagesWork()
  relay.swallow()
  onTestFinished(() => relay.mend())

  expect(await answersTo(Array.from({ length: 10 }, () => pages).flat())).toEqual(['503 outage'])

  relay.mend()
  await expect.poll(siteLog, { timeout: 60_000 }).toContain('a connection to the database was stuck')
  await untilAllPagesWork()
})
