import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { pageTtlMs } from '#lib/http/cache/page-cache'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { type SecondProcess, startSecondProcess } from '#tests/site/support/second-process'
import { siteUrl } from '#tests/site/support/shared-site'
import { insert, joinedAsGuest, leaveSite, meeting, reachSite, type Site, signedIn } from '#tests/support/roles/world'

let site: Site
let second: SecondProcess

beforeAll(async () => {
  ;[site, second] = await Promise.all([reachSite(siteUrl), startSecondProcess()])
})

afterAll(async () => {
  await second.stop()
  await leaveSite(site)
})

/** Next streams its pages, so only a kept one has a length. */
const isKept = (answer: Response) => answer.headers.has('content-length')

/** A page without Next's scripts and React's marks between texts, which differ from one render to the next. */
async function shown(answer: Response): Promise<[number, string]> {
  const html = (await answer.text()).replace(/<script(?![^>]*ld\+json)[^>]*>.*?<\/script>/gs, '')
  return [answer.status, answer.ok ? html.replace(/ nonce="[^"]*"|<!-- -->/g, '').replaceAll('><', '>\n<') : '']
}

test('a kept page has a new nonce in its policy, its scripts and its preloads, and is never that of a member', async () => {
  const nonces = new Set<string>()
  await (await fetch(siteUrl)).text()
  const id = randomUUID()
  await insert(site, 'Person', { id, email: `${id}@example.org`, name: 'A role' })
  const own = await fetch(siteUrl, { headers: { cookie: await signedIn(site, id) } })
  expect([isKept(own), await own.text()]).toEqual([false, expect.stringContaining('A role')])
  for (let visit = 0; visit < 3; visit++) {
    const answer = await fetch(siteUrl)
    const [, nonce = ''] = /'nonce-([^']+)'/.exec(answer.headers.get('content-security-policy') ?? '') ?? []
    const html = await answer.text()
    const used = [...`${answer.headers.get('link')}${html}`.matchAll(/nonce="([^"]+)"/g)].map(([, one]) => one)
    expect([isKept(answer), ...new Set(used)]).toEqual([true, nonce])
    expect(html).not.toContain('A role')
    nonces.add(nonce)
  }
  expect(nonces.size).toBe(3)
})

test('a link with tracking parameters gets the kept page, which has no visitor’s parameters', async () => {
  const { id, slug } = await meeting(site)
  const open = (query: string) => fetch(`${siteUrl}/events/${slug}${query}`)
  await (await open('?fbclid=visitor-one')).text()
  for (const query of ['?utm_source=visitor-two&utm_medium=social', '?gclid=visitor-three', '']) {
    const answer = await open(query)
    expect(isKept(answer), query).toBe(true)
    expect([...answer.headers, await answer.text()].join()).not.toMatch(/visitor-(?:one|two|three)/)
  }
  const sent = await open('?utm_source=mail&sent=1')
  expect([isKept(sent), await sent.text()]).toEqual([false, expect.stringContaining('Check your email.')])
  await site.client.query('DELETE FROM "Event" WHERE "id" = $1', [id])
})

test('only a browser that waits for its code skips the kept page', async () => {
  const { id, slug } = await meeting(site)
  const open = (cookie: string) => fetch(`${siteUrl}/events/${slug}`, { headers: { cookie } })
  await (await open('')).text()

  const body = new URLSearchParams({ name: 'Ana', email: `${id}@example.org` })
  const sent = await fetch(`${siteUrl}/api/events/${slug}/rsvps`, { method: 'POST', body, redirect: 'manual' })
  const [browser = '', code = ''] = sent.headers.getSetCookie()
  expect(code).toMatch(/-code-.*Max-Age=600\b/)

  const own = await open([browser, code].map((line) => line.split(';')[0]).join('; '))
  expect([isKept(own), await own.text()]).toEqual([false, expect.stringContaining('one-time-code')])
  const later = await open(browser.split(';')[0] ?? '')
  expect([isKept(later), await later.text()]).toEqual([true, expect.not.stringContaining('one-time-code')])
  await site.client.query('DELETE FROM "Event" WHERE "id" = $1', [id])
})

test('after any change, and as time passes, each server’s kept page equals a fresh one', async () => {
  // The next event, so that the home page shows it too.
  const soon = { startsAt: new Date(Date.now() + 600_000), endsAt: new Date(Date.now() + 4_200_000) }
  const { id, slug } = await meeting(site, { ...soon, capacity: 30 })
  const sql = (text: string, ...values: unknown[]) => site.client.query(text, values)
  // The pages show the notes of the event before it.
  const before = await meeting(site, { startsAt: new Date(Date.now() - 60_000), endsAt: new Date(Date.now() - 30_000) })
  await insert(site, 'Notes', { eventId: before.id, markdown: '', tree: { type: 'root', children: [] } })
  const command = async (body: object, cookie: string) => {
    const headers = { 'content-type': 'application/json', cookie }
    await (
      await fetch(`${siteUrl}/api/boards/${id}/commands`, { method: 'POST', headers, body: JSON.stringify(body) })
    ).text()
  }
  const guests = [await joinedAsGuest(site, id), await joinedAsGuest(site, id), await joinedAsGuest(site, id)]
  const topics: string[] = []
  const people: string[] = []
  const { tagline } = (await sql('SELECT "tagline" FROM "Site"')).rows[0]
  const set = (column: string, value: unknown) => sql(`UPDATE "Event" SET "${column}" = $2 WHERE "id" = $1`, id, value)
  // The notes link to a resource and to a page of the library, which links back.
  const [resource, entry] = [randomUUID(), randomUUID()]
  const url = `https://example.org/${resource}`
  const text = (markdown: string) => [markdown, JSON.stringify(renderMarkdownOrThrow(markdown).tree)]
  await insert(site, 'Resource', { id: resource, slug: resource, title: 'A paper', kind: 'paper', line: '', url })
  const blank = {
    description: '',
    markdown: '',
    tree: { type: 'root', children: [] },
    words: 0,
    sources: '[]',
    ideas: '[]',
  }
  await insert(site, 'Entry', { id: entry, slug: entry, kind: 'article', title: 'A page', day: '2099-01-01', ...blank })
  const changes: Record<string, (pick: number) => Promise<unknown>> = {
    rsvp: async (pick) => {
      const personId = randomUUID()
      people.push(personId)
      await insert(site, 'Person', { id: personId, email: `${personId}@example.org`, name: `Guest ${pick}` })
      await insert(site, 'Rsvp', {
        id: randomUUID(),
        eventId: id,
        personId,
        status: 'going',
        named: true,
        queuedAt: new Date(),
      })
    },
    cancel: (pick) =>
      sql(`UPDATE "Rsvp" SET "status" = 'cancelled' WHERE "personId" = $1`, people[pick % people.length]),
    rename: (pick) => sql('UPDATE "Person" SET "name" = $2 WHERE "id" = ANY($1)', people, `Renamed ${pick}`),
    propose: (pick) => {
      topics.push(randomUUID())
      return command({ id: topics.at(-1), type: 'propose', title: `Topic ${pick}` }, guests[pick % 3] ?? '')
    },
    vote: (pick) =>
      command({ id: randomUUID(), type: 'vote', topicId: topics[pick % topics.length] }, guests[pick % 3] ?? ''),
    notes: (pick) =>
      sql(
        'UPDATE "Notes" SET "status" = $2, "publishedAt" = $3 WHERE "eventId" = $1',
        ...(pick % 3 ? [before.id, 'published', new Date()] : [before.id, 'draft', null]),
      ),
    notesText: (pick) =>
      sql(
        `UPDATE "Notes" SET "markdown" = $2, "tree" = $3, "status" = 'published', "publishedAt" = now() WHERE "eventId" = $1`,
        before.id,
        ...text(`## Topic ${pick}\n\n- ${pick % 4 ? url : 'No link'}\n- [Ours](/resources/${entry})`),
      ),
    notesTitle: (pick) => sql('UPDATE "Event" SET "title" = $2 WHERE "id" = $1', before.id, `Held ${pick}`),
    walkIn: (pick) =>
      insert(site, 'WalkIn', { id: randomUUID(), eventId: before.id, name: `Walk-in ${pick}`, cameAt: new Date() }),
    resource: (pick) =>
      sql('UPDATE "Resource" SET "title" = $2, "tags" = $3 WHERE "id" = $1', resource, `Paper ${pick}`, [
        `tag ${pick}`,
      ]),
    entry: (pick) =>
      sql(
        'UPDATE "Entry" SET "status" = $2, "publishedAt" = $3, "markdown" = $4, "tree" = $5 WHERE "id" = $1',
        entry,
        ...(pick % 3 ? ['published', new Date()] : ['draft', null]),
        ...text(`Part ${pick} of [the notes](/notes/${before.slug}).`),
      ),
    rule: (pick) => set('chathamHouse', pick % 2 === 0),
    seats: (pick) => set('capacity', 30 + pick),
    status: (pick) => set('status', ['published', 'published', 'cancelled', 'draft'][pick % 4]),
    tagline: (pick) => sql('UPDATE "Site" SET "tagline" = $1', `Tagline ${pick}`),
  }
  // Each kind of change, in an order in which it has something to change. What can be switched goes both ways.
  const steps = [
    ...['propose 0', 'vote 1', 'rsvp 1', 'rename 2', 'rule 0', 'rule 1', 'cancel 0', 'seats 5'],
    ...['notesText 1', 'walkIn 1', 'notesTitle 1', 'resource 1', 'entry 1', 'notesText 4', 'entry 0', 'notes 0'],
    ...['notes 1', 'tagline 1', 'status 2', 'status 3', 'status 0'],
  ].map((step) => step.split(' '))
  expect(new Set(steps.map(([change]) => change))).toEqual(new Set(Object.keys(changes)))
  const pages = ['/', '/events', `/events/${slug}`, '/notes', `/notes/${before.slug}`, '/resources']
  const different = new Map(pages.map((page) => [page, new Set<string>()]))
  const kept = new Map(pages.map((page) => [page, 0]))
  const compareAfter = async (what: string, change: () => Promise<unknown>, server: string, init: RequestInit = {}) => {
    // "Starts in 9 minutes" changes without a write, so a kept page may be behind. This keeps the change 59 s away.
    await sql(
      'UPDATE "Event" SET "startsAt" = $2 WHERE "id" = $1 AND "startsAt" > now()',
      id,
      new Date(Date.now() + 539_000),
    )
    // The server keeps the pages from just before the change.
    await Promise.all(pages.map(async (page) => (await fetch(server + page, init)).text()))
    await change()
    const tracked = await Promise.all(pages.map((page) => fetch(`${server}${page}?utm_source=${randomUUID()}`, init)))
    for (const answer of tracked) {
      const page = new URL(answer.url).pathname
      const fresh = await shown(await fetch(`${server}${page}?fresh`, init))
      expect(await shown(answer), `${answer.url} after ${what}`).toEqual(fresh)
      different.get(page)?.add(fresh[1])
      if (isKept(answer)) kept.set(page, (kept.get(page) ?? 0) + 1)
    }
  }
  try {
    for (const [at, [change = '', pick]] of steps.entries()) {
      const server = at % 2 === 0 ? siteUrl : second.url
      const init = { headers: { cookie: at % 4 < 2 ? '' : `quorum-${site.instance}-theme=dark` } }
      await compareAfter(`${change} ${pick}`, async () => changes[change]?.(Number(pick)), server, init)
    }
    // The event ends, which no one writes.
    await Promise.all([changes.notesText?.(1), set('status', 'published'), set('startsAt', new Date())])
    await compareAfter('the last write', async () => {}, siteUrl)
    const end = Date.now() + 3_000
    await set('endsAt', new Date(end))
    await compareAfter('the end', () => wait(Math.max(0, end - Date.now()) + pageTtlMs), siteUrl)
  } finally {
    await sql('UPDATE "Site" SET "tagline" = $1', tagline)
    await sql('DELETE FROM "Event" WHERE "id" = ANY($1)', [id, before.id])
    await sql('DELETE FROM "Resource" WHERE "id" = $1', resource)
    await sql('DELETE FROM "Entry" WHERE "id" = $1', entry)
    await sql('DELETE FROM "Person" WHERE "id" = ANY($1)', people)
  }
  for (const page of pages) {
    expect(kept.get(page), `kept answers of ${page}`).toBeGreaterThan(10)
    expect(different.get(page)?.size, `versions of ${page}`).toBeGreaterThan(4)
  }
})
