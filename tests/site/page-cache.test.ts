import { randomUUID } from 'node:crypto'
import fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { insert, joinedAsGuest, leaveSite, meeting, reachSite, type Site, signedIn } from '#tests/support/roles/world'
import { type SecondProcess, startSecondProcess } from '#tests/support/second-process'
import { siteUrl } from '#tests/support/shared-site'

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

test('after any change, each server’s kept page equals a fresh one', async () => {
  // The next event, so that the home page shows it too.
  const soon = { startsAt: new Date(Date.now() + 600_000), endsAt: new Date(Date.now() + 4_200_000) }
  const { id, slug } = await meeting(site, { ...soon, capacity: 30 })
  const sql = (text: string, ...values: unknown[]) => site.client.query(text, values)
  // Both pages show the notes of the event before it.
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
    rule: (pick) => set('chathamHouse', pick % 2 === 0),
    seats: (pick) => set('capacity', 30 + pick),
    status: (pick) => set('status', ['published', 'published', 'cancelled', 'draft'][pick % 4]),
    tagline: (pick) => sql('UPDATE "Site" SET "tagline" = $1', `Tagline ${pick}`),
  }
  const steps = fc.tuple(fc.constantFrom(...Object.keys(changes)), fc.nat(99), fc.boolean())
  const pages = ['/', `/events/${slug}`]
  const different = new Set<string>()
  let kept = 0
  try {
    for (const [change, pick, dark] of fc.sample(steps, {
      seed: Number(process.env.PROPERTY_SEED ?? 1),
      numRuns: 40,
    })) {
      const init = { headers: { cookie: dark ? `quorum-${site.instance}-theme=dark` : '' } }
      const addresses = [siteUrl, second.url].flatMap((url) => pages.map((page) => url + page))
      // Both servers keep the pages from just before the change.
      await Promise.all(addresses.map(async (address) => (await fetch(address, init)).text()))
      await changes[change]?.(pick)
      const answers = await Promise.all(addresses.map((address) => fetch(address, init)))
      kept += answers.filter(isKept).length
      for (const answer of answers) {
        const fresh = await shown(await fetch(`${answer.url}?fresh`, init))
        expect(await shown(answer), `${answer.url} after ${change} ${pick}`).toEqual(fresh)
        different.add(fresh[1])
      }
    }
  } finally {
    await sql('UPDATE "Site" SET "tagline" = $1', tagline)
    await sql('DELETE FROM "Event" WHERE "id" = ANY($1)', [id, before.id])
    await sql('DELETE FROM "Person" WHERE "id" = ANY($1)', people)
  }
  expect(kept).toBeGreaterThan(80)
  expect(different.size).toBeGreaterThan(30)
})
