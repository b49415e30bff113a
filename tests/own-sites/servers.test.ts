import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { APIRequestContext } from '@playwright/test'
import { encode } from 'next-auth/jwt'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { dataFolderIdentityOf } from '#lib/cli/command/data-folder'
import { newClient } from '#lib/db/connection'
import { applyMigrations, migrateJobQueueTables } from '#lib/db/migrate/migrate'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { findNginx } from '#tests/own-sites/support/nginx'
import { runningClone } from '#tests/own-sites/support/running-clone'
import { aroundTwoServers, siteKey, type TwoServers } from '#tests/own-sites/support/two-servers'
import { meetingRow } from '#tests/support/community/meeting'
import { findPgBouncer } from '#tests/support/database/pgbouncer'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { readFrames } from '#tests/support/network/sse'
import { needs } from '#tests/support/runner/needs'

// One site lives through these tests in order: it gets a second server, loses one, and is upgraded.

const nginx = await findNginx()
const pgBouncer = await findPgBouncer()
const stack = new AsyncDisposableStack()
const patience = { timeout: 60_000, interval: 50 }
const event = meetingRow({})
let site: TwoServers
let olga: APIRequestContext

const rows = <T>(text: string, values: unknown[] = []) => rowsOf<T>(site.databaseUrl, text, values)

beforeAll(async () => {
  if (nginx === null || pgBouncer === null) return
  site = await aroundTwoServers(stack, { nginx, pgBouncer })
  olga = await site.client(await signInUnderEarlierRelease())
  await Promise.all(site.servers.map((server) => server.start()))
  await rows(...insertion('Event', event))
})

afterAll(() => stack.disposeAsync())

/** Makes the database and the cookie of a release that named cookies after its data folder's `id`, which both servers get. */
async function signInUnderEarlierRelease(): Promise<string> {
  const earlier = (await migrationNames()).filter((name) => name < '20261225195500_installation')
  await applyMigrations(site.databaseUrl, earlier)
  await migrateJobQueueTables(site.databaseUrl)
  const [personId, sid] = [newId(), newId()]
  await rows(...insertion('Person', { id: personId, email: 'olga@example.org', name: 'Olga', role: 'organizer' }))
  await rows(...insertion('Session', { id: sid, personId, userAgent: '', expiresAt: new Date(Date.now() + 3_600_000) }))

  const { instance } = dataFolderIdentityOf(site.servers[1].folder)
  writeFileSync(join(site.servers[0].folder, 'id'), instance)
  const name = `__Host-quorum-${instance}-session`
  return `${name}=${await encode({ token: { sid }, secret: siteKey, salt: name, maxAge: 3_600 })}`
}

async function joined(client: APIRequestContext, name: string): Promise<APIRequestContext> {
  const answer = await client.post(paths.api.boardParticipants(event.id), { data: { id: newId(), name } })
  expect(answer.status()).toBe(200)
  return client
}

/** Sends a command as the board's page does: again with the same id if the answer was lost. Returns how often that happened. */
async function send(client: APIRequestContext, command: object, server = ''): Promise<{ id: string; lost: number }> {
  const id = newId()
  for (let lost = 0; ; lost++) {
    const answer = await client.post(server + paths.api.boardCommands(event.id), { data: { id, ...command } })
    if (answer.status() === 502 && lost < 3) continue
    expect(answer.status(), await answer.text()).toBe(200)
    return { id, lost }
  }
}

/** Opens the settings. Returns the page's style sheet, and a function that later sends its form with a new name. */
async function openForm(): Promise<{ styles: string; save(name: string, server?: string): Promise<unknown> }> {
  const page = await (await olga.get(paths.settings())).text()
  const form = page.split('<form').find((part) => part.includes('name="timeZone"')) ?? ''
  const hidden = [...form.matchAll(/name="(\$ACTION[^"]*)"(?: value="([^"]*)")?/g)]
  const fields = Object.fromEntries(hidden.map(([, name, value = '']) => [name, value.replaceAll('&quot;', '"')]))
  return {
    styles: /\/_next\/static\/[^"'\\]+\.css/.exec(page)?.[0] ?? '',
    save: async (name, server = '') => {
      await olga.post(server + paths.settings(), { multipart: { ...fields, name, timeZone: '' } })
      return (await rows<{ name: string }>('SELECT "name" FROM "Person"'))[0]?.name
    },
  }
}

describe('two servers behind nginx, on one database', needs('nginx and PgBouncer', nginx && pgBouncer), () => {
  test('migrate once when they start together, after one backup', () => {
    expect(site.output().match(/backup before|applied \d+/g)).toEqual([
      'backup before',
      expect.stringContaining('applied'),
    ])
  })

  test('both know who was signed in before', async () => {
    for (const { url } of site.servers)
      expect((await olga.get(url + paths.settings(), { maxRedirects: 0 })).status()).toBe(200)
  })

  test('show a topic from one server to the readers of the other', async () => {
    const [first, second] = site.servers
    await joined(olga, 'Olga')
    const frames = readFrames(second.url + paths.api.boardStream(event.id), {}, AbortSignal.timeout(patience.timeout))
    await frames.next()
    await send(olga, { type: 'propose', title: 'From the first server' }, first.url)
    let heard = ''
    for await (const { data } of frames) {
      heard += JSON.stringify(data)
      if (heard.includes('From the first server')) break
    }
    expect(heard).toContain('From the first server')
  })

  test('count every vote once if a server is killed while it saves them', async () => {
    const [first] = site.servers
    const aTopic = async (title: string) => (await send(olga, { type: 'propose', title })).id
    const [before, during, after] = [await aTopic('Before'), await aTopic('During'), await aTopic('After')]
    await send(olga, { type: 'set-phase', phase: 'voting' })
    const names = Array.from({ length: 20 }, (_, index) => `Guest ${index + 1}`)
    const guests = await Promise.all(names.map(async (name) => joined(await site.client(), name)))
    const allVote = (topicId: string) => Promise.all(guests.map((guest) => send(guest, { type: 'vote', topicId })))
    await allVote(before)

    // The board's lock holds both servers in the middle of a transaction.
    const holder = stack.adopt(newClient(site.databaseUrl, 'quorum-test'), (client) => client.end())
    await holder.connect()
    await holder.query('BEGIN; SELECT FROM "Board" FOR UPDATE')
    const voting = allVote(during)
    const held = `SELECT FROM pg_stat_activity WHERE application_name = 'quorum-boards' AND wait_event_type = 'Lock'`
    await vi.waitFor(async () => expect(await rows(held)).toHaveLength(2), patience)
    await first.stop('SIGKILL')
    await holder.query('COMMIT')
    expect((await voting).some(({ lost }) => lost > 0)).toBe(true)
    expect((await allVote(after)).filter(({ lost }) => lost > 0)).toEqual([])

    const sums = 'SELECT sum("votes")::int AS "votes" FROM "Vote" GROUP BY "topicId"'
    expect(await rows(sums)).toEqual([{ votes: 20 }, { votes: 20 }, { votes: 20 }])
    await first.start()
  })

  test('are upgraded one after the other, while people write and a form is open', async () => {
    const [first, second] = site.servers
    const next = stack.adopt(await runningClone(), (clone) => clone.remove())
    const migration = join(next.folder, 'prisma', 'migrations', '99990101000000_next')
    mkdirSync(migration)
    writeFileSync(join(migration, 'migration.sql'), 'ALTER TABLE "Topic" ADD COLUMN "next" text')
    const upgrade = async (server: typeof first) => {
      expect(await server.stop()).toBe(0)
      await server.start(next.nodeEnv, next.folder)
    }
    // Stopped before their folder is deleted.
    stack.defer(async () => void (await Promise.all([first.stop(), second.stop()])))
    const form = await openForm()
    await send(olga, { type: 'set-phase', phase: 'collecting' })

    const acknowledged: string[] = []
    const pages = new Set<number>()
    let upgrading = true
    const use = async () => {
      while (upgrading) {
        acknowledged.push((await send(olga, { type: 'propose', title: `Topic ${acknowledged.length}` })).id)
        pages.add((await olga.get(paths.about())).status())
        // Without a pause, these requests take more of the machine than the upgrade. It grows, since one person
        // may propose only 300 topics, however long the upgrade takes.
        await wait(250 + 10 * acknowledged.length)
      }
    }
    const upgradeBoth = async () => {
      await upgrade(first)
      expect(await form.save('On the new', first.url)).toBe('On the new')
      expect(await form.save('On the old', second.url)).toBe('On the old')
      // Only the new version has this file. nginx asks the servers in turn.
      const styles = form.styles.replace(/[^/]+$/, 'new-$&')
      expect((await fetch(second.url + styles)).status).toBe(404)
      for (let turn = 0; turn < 4; turn++) expect((await olga.get(styles)).status()).toBe(200)
      await upgrade(second)
    }
    await Promise.all([use(), upgradeBoth().finally(() => (upgrading = false))])

    expect(await form.save('After both')).toBe('After both')
    expect([...pages]).toEqual([200])
    const saved = await rows<{ id: string }>(`SELECT "id", "next" FROM "Topic" WHERE "title" LIKE 'Topic %'`)
    expect(saved.map(({ id }) => id).sort()).toEqual(acknowledged.sort())
    expect(site.output().match(/applied \d+/g)).toHaveLength(2)
  })
})
