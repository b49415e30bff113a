import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { aReminderLink } from '#tests/site/support/reminder-link'
import { type SecondProcess, startSecondProcess } from '#tests/site/support/second-process'
import { aMeetingWithSharedNotes } from '#tests/site/support/secret-drafts'
import { siteUrl } from '#tests/site/support/shared-site'
import { readFrames } from '#tests/support/network/sse'
import { actionRows } from '#tests/support/roles/actions'
import { act, actionIds, ask, pageBeside } from '#tests/support/roles/ask'
import { openToStrangers } from '#tests/support/roles/open-to-strangers'
import { pageRows } from '#tests/support/roles/pages'
import { routeRows } from '#tests/support/roles/routes'
import { leaveSite, makeWorld, reachSite, type Site, settled, type World } from '#tests/support/roles/world'

// Closes the shared site, and tries every page, route and server action as a stranger and with a seat's cookie. The tables
// in tests/support/roles/ have them all: tests/unit/roles/tables.test.ts compares them with the source.

const word = 'Xylocarpus'
/** What visitors read often, and so get from the page cache. */
const cachedPaths = () => ['/', '/events', '/notes', '/picture.png', `/events/${world.event.slug}`]

let site: Site
let second: SecondProcess
let world: World
let strangers: Record<'a stranger' | 'a seat', string>
let ids: ReadonlyMap<string, string>
let textsBefore: { key: string; markdown: string; tree: object }[] = []

beforeAll(async () => {
  site = await reachSite(siteUrl)
  second = await startSecondProcess()
  world = await makeWorld(site)
  ids = actionIds()
  textsBefore = (await site.client.query('SELECT * FROM "SiteText"')).rows
  await plantWord()
  strangers = { 'a stranger': '', 'a seat': `${await seatCookie()}; ${world.cookies.guest}` }
})

afterAll(async () => {
  const restore = `UPDATE "SiteText" SET markdown = $2, tree = $3 WHERE key = $1`
  for (const { key, markdown, tree } of textsBefore) await site.client.query(restore, [key, markdown, tree])
  await site.client.query(`UPDATE "Site" SET access = 'public'`)
  await site.client.query(`UPDATE "Event" SET title = 'A meeting of roles' WHERE title = $1`, [word])
  await second.stop()
  await leaveSite(site)
})

async function plantWord(): Promise<void> {
  const events = [world.event.id, world.noted.id]
  await site.client.query('UPDATE "Event" SET title = $2 WHERE id = ANY($1)', [events, word])
  await site.client.query('UPDATE "NotesTopic" SET title = $2 WHERE "eventId" = ANY($1)', [events, word])
}

const get = (url: string, cookie = '', headers = {}) =>
  fetch(url, { redirect: 'manual', headers: { cookie, ...headers } })

const cookiesOf = (answer: Response) => answer.headers.getSetCookie().map((line) => line.split(';')[0])

/** Joins the board with the attendee's personal link, which is on their RSVP's page. */
async function seatCookie(): Promise<string> {
  const eventPage = await (await get(`${siteUrl}/events/${world.event.slug}`, world.cookies.attendee)).text()
  const rsvpPage = await (await get(siteUrl + /\/rsvp\/[\w.-]+/.exec(eventPage)?.[0])).text()

  const joined = await fetch(`${siteUrl}/api/boards/${world.event.id}/participants`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id: world.fresh(), name: 'Ana', joinToken: /\/seat\/([\w.-]+)/.exec(rsvpPage)?.[1] }),
  })

  const cookies = cookiesOf(joined).join('; ')
  expect(cookies).toContain(`-rsvp-${world.event.id}=`)
  return cookies
}

async function saveAccess(access: 'public' | 'members'): Promise<void> {
  const [{ revision }] = (await site.client.query('SELECT revision FROM "Site"')).rows
  const conduct = `Be kind, as in [[${word.toLowerCase()}]].`
  const fields = { ...world.site, revision: String(revision), access, about: word, conduct }
  const id = ids.get('organize/settings/actions.ts saveSettings') ?? ''

  expect(await act(`${siteUrl}/organize/settings`, id, world.cookies.organizer, fields, false)).toBe('done')
}

/** Follows the board's stream. `ended` resolves when the server ends it. */
async function follow(url: string, cookie: string, stop: AbortSignal) {
  const frames = readFrames(`${url}/api/boards/${world.event.id}/stream?as=public`, { cookie }, stop)
  await frames.next()

  let isOpen = true
  const ended = Array.fromAsync(frames).catch(() => [])
  ended.then(() => {
    isOpen = false
  })
  return { ended, isOpen: () => isOpen }
}

test('closes at once on every server, also cached pages and open streams', async () => {
  const stop = new AbortController()
  const urls = [siteUrl, second.url].flatMap((server) => cachedPaths().map((path) => server + path))
  for (const url of [...urls, ...urls, ...urls]) expect((await (await get(url)).blob()).size).toBeGreaterThan(5_000)
  const walls = [await follow(siteUrl, '', stop.signal), await follow(second.url, strangers['a seat'], stop.signal)]
  const members = await follow(second.url, world.cookies.member, stop.signal)

  await saveAccess('members')

  for (const url of urls) expect((await get(url)).status, url).toBe(url.endsWith('.png') ? 401 : 307)
  await Promise.all(walls.map(({ ended }) => ended))
  expect(members.isOpen()).toBe(true)

  // A wall's stream doesn't know its viewer, so only the gate can end it.
  await fetch(`${siteUrl}/api/sign-out`, {
    method: 'POST',
    headers: { cookie: world.cookies.member, 'content-type': 'application/json' },
    body: '{}',
  })
  await members.ended
})

/** All that an answer says. */
const wholeOf = async (answer: Response) => JSON.stringify([...answer.headers]) + (await answer.text())

describe.each(['a stranger', 'a seat'] as const)('%s', (who) => {
  test('is led from every page that isn’t listed to the sign-in and back, and reads the word nowhere', async () => {
    for (const [file, { at }] of Object.entries(pageRows)) {
      const address = at(world)
      const page = await get(siteUrl + address, strangers[who])
      const forRouter = await get(`${siteUrl}${address.split('?')[0]}?_rsc`, strangers[who], { rsc: '1' })

      if (openToStrangers.has(file)) expect(forRouter.status, file).not.toBe(401)
      else {
        expect(page.headers.get('location'), file).toBe(`/sign-in?to=${encodeURIComponent(address)}`)
        expect([page.status, forRouter.status], file).toEqual([307, 401])
      }
      expect((await wholeOf(page)) + (await wholeOf(forRouter)), file).not.toContain(word)
    }
  })

  test('gets 401 from every route that isn’t listed, and reads the word nowhere', async () => {
    await site.client.query('DELETE FROM "RateLimit"')

    for (const [name, { at, send }] of Object.entries(routeRows)) {
      const [method = '', file = ''] = name.split(' ')
      const headers = { cookie: strangers[who], 'content-type': 'application/json' }
      const body = send ? JSON.stringify(send(world, 'visitor')) : null
      const answer = await fetch(siteUrl + at(world), { method, headers, body, redirect: 'manual' })

      const isOpen = openToStrangers.has(file) && (method === 'GET' || file.startsWith('api/'))
      expect(answer.status === 401, name).toBe(!isOpen)
      expect(await wholeOf(answer), name).not.toContain(word)
    }
  })

  test('can run no server action, neither on its own page nor on an open one', async () => {
    const before = await settled(site)

    for (const [name, { send, plain = false }] of Object.entries(actionRows)) {
      const pages = [pageBeside(name, world), '/sign-in', '/rsvp/nonsense'].filter((page) => page !== '/welcome')
      for (const page of pages) {
        const outcome = await act(
          siteUrl + page,
          ids.get(name) ?? '',
          strangers[who],
          send?.(world, 'visitor') ?? {},
          plain,
        )
        expect(outcome, `${name} on ${page}`).toBe('401')
      }
    }

    expect(await settled(site)).toEqual(before)
  })
})

test('a guest turns their reminders off by the emailed link, without a sign-in', async () => {
  const { email, url } = await aReminderLink(site, world)
  const page = await get(url)
  expect(page.status).toBe(200)
  expect(await wholeOf(page)).not.toContain(word)

  expect(await ask(url.replace('/reminders/', '/api/reminders/'), '', { to: 'off' })).toBe('200')
  const { rows } = await site.client.query('SELECT "wantsReminders" FROM "Person" WHERE email = $1', [email])
  expect(rows).toEqual([{ wantsReminders: false }])
})

test('the link to shared notes leads a stranger to the sign-in and back, and opens for a member', async () => {
  const { id } = await aMeetingWithSharedNotes(site, world)
  const editor = await (await get(`${siteUrl}/organize/events/${id}/notes`, world.cookies.organizer)).text()
  const link = /\/notes\/[\w-]+\?key=[\w.-]+/.exec(editor)?.[0] ?? 'missing'

  const refused = await get(siteUrl + link)
  expect(decodeURIComponent(refused.headers.get('location') ?? '')).toMatch(/^\/sign-in/)
  expect(decodeURIComponent(refused.headers.get('location') ?? '')).toContain(link)
  expect(await (await get(siteUrl + link, world.cookies.attendee)).text()).toContain('quokkashared')

  await site.client.query('DELETE FROM "Event" WHERE id = $1', [id])
})

test('a wiki link in a policy is plain text for a stranger', async () => {
  const conduct = async (cookie: string) => (await get(`${siteUrl}/conduct`, cookie)).text()

  expect(await conduct(world.cookies.attendee)).toMatch(/href="\/(?:notes|events|go)[^"]+"[^>]*>xylocarpus/)
  expect(await conduct('')).toMatch(/as in (?:<!-- -->)?xylocarpus/)
})

test('a member reads every page and route as before, privately, except what is made for the public', async () => {
  const gets = Object.entries(routeRows).filter(([name]) => name.startsWith('GET ') && !name.includes('/stream/'))
  const rows = [...Object.entries(pageRows), ...gets].filter(([name]) => !openToStrangers.has(name.replace('GET ', '')))
  const missing: string[] = []
  let withWord = 0

  for (const [name, { at, cells }] of rows) {
    const answer = await get(siteUrl + at(world), world.cookies.organizer)

    expect(answer.headers.get('cache-control'), name).toMatch(/^private(?!.*public)/)
    if (answer.status !== 200 && cells.trim().endsWith('200')) missing.push(name)
    if ((await answer.text()).includes(word)) withWord += 1
  }

  expect(withWord).toBeGreaterThan(20)
  expect(
    missing.filter((name) => !/picture\.png|feed\.|embed|sitemap|GET calendar\.ics|\/subscribe\//.test(name)),
  ).toEqual([])
  expect(missing).toHaveLength(11)
})

test.each(['events/[slug]/rsvps', 'events/[slug]/notes-requests', 'offers', 'subscriptions'])(
  'a member can’t send the form %s for another address',
  async (route) => {
    const row = routeRows[`POST api/${route}/route.ts`]

    expect(await ask(siteUrl + row?.at(world), world.cookies.attendee, row?.send?.(world, 'attendee'))).toBe(
      'own-address-only',
    )
  },
)

test('the subscribe page leads a member to their settings', async () => {
  const answer = await get(`${siteUrl}/subscribe`, world.cookies.attendee)

  expect(answer.headers.get('location')).toBe('/settings#invitations')
})

test('the settings name a stored public provider, and leave it out of the form', async () => {
  onTestFinished(async () => void (await site.client.query(`UPDATE "Site" SET "memberDomains" = '{}'`)))
  await site.client.query(`UPDATE "Site" SET "memberDomains" = '{hotmail.co.uk,team.example.org}'`)

  const page = await (await get(`${siteUrl}/organize/settings`, world.cookies.organizer)).text()

  expect(page).toContain('We took hotmail.co.uk off your email domains.')
  expect(page).toContain('value="team.example.org"')
})

test('tells crawlers to stay out, and opens again on every server', async () => {
  expect(await (await get(`${siteUrl}/robots.txt`)).text()).toBe('User-agent: *\nDisallow: /\n')

  await saveAccess('public')

  for (const server of [siteUrl, second.url])
    await expect.poll(async () => (await get(`${server}/events`)).status).toBe(200)
})
