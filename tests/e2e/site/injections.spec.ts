import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type BrowserContext, expect, type Page } from '@playwright/test'
import ical from 'ical.js'
import { Pool } from 'pg'
import { test } from '#tests/e2e/support/browser'
import { hearBreaches } from '#tests/e2e/support/complaints'
import { allAtOnce, inject, otherColumns, textColumns, wordColumns } from '#tests/e2e/support/injected'
import { injections } from '#tests/e2e/support/injections'
import { askRaw } from '#tests/support/network/raw'
import { act, actionIds } from '#tests/support/roles/ask'
import { insert, makeWorld, type Site, type World } from '#tests/support/roles/world'
import { OwnSite } from '#tests/support/sites/own-site'

// A separate site, whose text fields all contain the whole corpus.

let own: OwnSite
let site: Site
let world: World
let database: { stop: () => Promise<void> }

test.beforeAll(async () => {
  test.setTimeout(900_000)
  own = await OwnSite.startWithSample('injections')
  const { url, ...rest } = await own.database()
  database = rest
  const client = new Pool({ connectionString: url })
  const read = (name: string) => readFileSync(join(own.folder, name), 'utf8')
  site = { client, base: own.url, secret: read('secret'), instance: read('id') }
  world = await makeWorld(site)
  await write()
  await inject(site, world)
})

test.afterAll(async () => {
  await site.client.end()
  await database.stop()
  await own.remove()
})

/** Saves Markdown through the organizers' pages. */
async function write(): Promise<void> {
  const ids = actionIds()
  const markdown = injections.map((text) => text.replaceAll(/[\p{Cc}]/gu, ' ')).join('\n\n')
  const { cookies, event, site: settings } = world
  const run = (file: string, name: string, fields: Record<string, string>) =>
    act(`${site.base}/organize`, ids.get(`${file} ${name}`) ?? '', cookies.organizer, fields, false)
  const texts = Object.fromEntries(['about', 'format', 'problems', 'credits', 'call'].map((key) => [key, markdown]))
  expect(await run('organize/settings/actions.ts', 'saveSettings', { ...settings, ...texts })).toBe('done')
  const notes = { eventId: event.id, revision: '0', markdown, intent: 'save' }
  expect(await run('organize/events/[id]/notes/actions.ts', 'writeNotes', notes)).toBe('done')
  const review = { eventId: event.id, revision: '1', intent: 'publish' }
  expect(await run('organize/events/[id]/notes/actions.ts', 'publishOrShare', review)).toBe('done')
}

/** Signs the browser in, and records every script that runs or is blocked. */
async function watch(context: BrowserContext): Promise<string[]> {
  const complaints: string[] = []
  const [name = '', value = ''] = world.cookies.organizer.split('=')
  await context.addCookies([{ name, value, url: site.base }])
  await hearBreaches(context, (what) => complaints.push(what))
  return complaints
}

const flat = (text: string) => text.replace(/\s+/g, ' ').trim()

/** Opens a page. Scripts that run and requests to other sites are added to `complaints`. */
async function visit(page: Page, path: string, complaints: string[]): Promise<string> {
  page.removeAllListeners('dialog')
  page.on('dialog', (dialog) => {
    complaints.push(`${path}: a dialog`)
    void dialog.dismiss()
  })
  const answer = await page.goto(`${site.base}${path}`)
  expect(answer?.status(), path).toBe(200)
  const pwned = await page.evaluate(() => '__pwned' in window)
  if (pwned) complaints.push(`${path}: a script ran`)
  return flat((await page.evaluate(() => document.body.textContent)) ?? '')
}

test('the corpus covers every column with user text', async () => {
  expect(injections.length).toBeGreaterThanOrEqual(200)
  const columns = await textColumns(site.client)
  const unknown = columns.filter((name) => !(name in wordColumns) && !otherColumns.test(name))
  expect(unknown, 'say in tests/e2e/support/injected.ts how the corpus gets into it').toEqual([])
  expect(Object.keys(wordColumns).filter((name) => !columns.includes(name))).toEqual([])
})

/**
 * What in this HTML could run or load something, other than the site's own scripts. The parser runs nothing, and so also
 * finds handlers that would wait for a click.
 */
function partsThatRun(page: Page, html: string): Promise<{ text: string; found: string[] }> {
  return page.evaluate((source) => {
    const { body, documentElement } = new DOMParser().parseFromString(source, 'text/html')
    const foreign =
      'script:not([nonce], [src^="/_next/static/"], [type="application/ld+json"]), iframe, object, embed, base, frameset, portal, meta[http-equiv]'
    const runs = (element: Element) =>
      element.matches(foreign) ||
      [...element.attributes].some(
        ({ name, value }) =>
          /^on|^srcdoc$/i.test(name) ||
          (/^(?:.*:)?(?:href|src|action|formaction|data)$/i.test(name) &&
            /^(?:javascript|vbscript|data):/i.test(value.replace(/\s|\p{Cc}/gu, ''))),
      )
    const found = [...documentElement.querySelectorAll('*')]
      .filter(runs)
      .map(({ outerHTML }) => outerHTML.slice(0, 200))
    for (const script of body.querySelectorAll('script')) script.remove()
    return { text: body.textContent ?? '', found }
  }, html)
}

test('no string of the corpus is more than text in the HTML of any page', async ({ page }) => {
  const { cookies, event, other, noted, cancelled, entry, offer, personIds } = world
  const read = async (path: string) => {
    const answer = await askRaw(site.base, path, { headers: { cookie: cookies.organizer } })
    expect(answer.status, path).toBe(200)
    const { text, found } = await partsThatRun(page, answer.text)
    expect.soft(found, path).toEqual([])
    return flat(text)
  }
  const whole = [
    '/',
    '/about',
    `/events/${event.slug}`,
    `/events/${cancelled.slug}`,
    `/events/${other.slug}`,
    `/notes/${event.slug}`,
    `/notes/${noted.slug}`,
    `/resources/${entry.slug}`,
    '/tags/raft',
    '/organize/library/suggestions',
    '/organize',
    '/organize/events',
    `/organize/events/${event.id}`,
    `/organize/events/${event.id}/notes`,
    `/organize/events/${event.id}/notes?edit=1`,
    `/organize/events/${event.id}/guests`,
    `/organize/events/${event.id}/messages`,
    '/organize/integrations',
    `/organize/people/${personIds.member}`,
    '/organize/reports',
    `/organize/offers/${offer}`,
    '/organize/mail',
    '/organize/audit',
    '/settings',
  ]
  for (const path of whole) expect.soft(await read(path), path).toContain(flat(allAtOnce))
  for (const path of [
    '/events',
    '/notes',
    '/resources',
    '/tags',
    '/privacy',
    '/conduct',
    '/get-involved',
    '/search?q=window',
    '/organize/people',
    '/organize/library',
  ])
    await read(path)
})

test('no string of the corpus is more than text where scripts render it, nor in titles and JSON-LD', async ({
  page,
  context,
}) => {
  test.setTimeout(900_000)
  const complaints = await watch(context)
  const { event } = world
  for (const path of ['/', '/settings', `/organize/events/${event.id}`, `/events/${event.slug}`])
    expect.soft(await visit(page, path, complaints), path).toContain(flat(allAtOnce))
  const head = await page.evaluate(() => ({
    title: document.title,
    card: document.querySelector('meta[property="og:title"]')?.getAttribute('content') ?? '',
    data: [...document.querySelectorAll('script[type="application/ld+json"]')].map((one) => one.textContent ?? ''),
  }))
  expect(flat(head.title)).toContain(flat(allAtOnce))
  expect(flat(head.card)).toContain(flat(allAtOnce))
  expect(head.data).toHaveLength(1)
  expect(flat((JSON.parse(head.data[0] ?? '') as { name: string }).name)).toBe(flat(allAtOnce))

  const rows: [string, string][] = [
    [`/events/${event.slug}/board`, '.connection.on'],
    ['/resources?kind=tool', 'h1'],
  ]
  for (const [path, ready] of rows) {
    await visit(page, path, complaints)
    // A board with the whole corpus takes a while on a busy machine.
    await expect(page.locator(ready).first()).toBeAttached({ timeout: 30_000 })
    let shown = ''
    for (let next: string | undefined = path; next;) {
      if (next !== path) await visit(page, next, complaints)
      shown += flat((await page.evaluate(() => document.body.textContent)) ?? '')
      next = await page
        .getByRole('link', { name: 'Next page' })
        .evaluateAll(([link]) => link?.getAttribute('href') ?? '')
    }
    const missing = injections.filter((one) => !shown.includes(flat(one.replaceAll('\u0000', ''))))
    expect.soft(missing, path).toEqual([])
    expect.soft(await page.evaluate(() => '__pwned' in window), path).toBe(false)
  }
  expect(complaints).toEqual([])
})

test('a calendar file remains a single event, whatever its text', async () => {
  const text = await (await fetch(`${site.base}/events/${world.event.slug}/calendar.ics`)).text()
  const calendar = new ical.Component(ical.parse(text) as unknown[])
  const events = calendar.getAllSubcomponents('vevent')
  expect(events).toHaveLength(1)
  expect(events[0]?.getAllProperties('attendee')).toHaveLength(0)
  expect(events[0]?.getAllSubcomponents()).toHaveLength(0)
  expect(flat(String(events[0]?.getFirstPropertyValue('summary')))).toBe(flat(allAtOnce))
})

test('files other than pages have their own type, contain the full text, and are never HTML', async () => {
  const { event, cookies, personIds } = world
  const id = world.fresh()
  // The attendee must have joined the board to see its content in their own data.
  const attendee = { boardId: event.id, id, personId: personIds.attendee, name: allAtOnce, joinedAt: new Date() }
  await insert(site, 'Participant', attendee)
  for (const table of ['Topic', 'Line'])
    await site.client.query(`UPDATE "${table}" SET "authorId" = $1 WHERE "boardId" = $2`, [id, event.id])
  const kinds: [path: string, type: string, attached?: 'attachment'][] = [
    ['/api/own-data', 'application/json', 'attachment'],
    [`/events/${event.slug}/calendar.ics`, 'text/calendar', 'attachment'],
    ['/api/events', 'application/json'],
    [`/api/events/${event.slug}`, 'application/json'],
    [`/api/boards/${event.id}`, 'application/json'],
    [`/api/boards/${event.id}/stream`, 'text/event-stream'],
    ['/api/local/mail', 'application/json'],
    ['/api/openapi.json', 'application/json'],
    ['/manifest.webmanifest', 'application/manifest+json'],
    [`/events/${event.slug}/picture.png`, 'image/png'],
    ['/picture.png', 'image/png'],
  ]
  for (const [path, type, attached = null] of kinds) {
    const { headers } = await askRaw(site.base, path, { headers: { cookie: cookies.attendee } })
    expect.soft(headers['content-type']?.split(';')[0], path).toBe(type)
    expect.soft(headers['x-content-type-options'], path).toBe('nosniff')
    expect.soft(headers['content-disposition']?.split(';')[0] ?? null, path).toBe(attached)
  }

  type Own = {
    profile: { name: string }
    sessions: { userAgent: string }[]
    eventsYouAnswered: { event: { title: string } }[]
    boards: { name: string; topics: { title: string; details: string }[]; lines: { text: string }[] }[]
  }
  const asked = await askRaw(site.base, '/api/own-data', { headers: { cookie: cookies.attendee } })
  const { profile, sessions, eventsYouAnswered, boards } = JSON.parse(asked.text) as Own
  const [board] = boards
  for (const text of [profile.name, sessions[0]?.userAgent, eventsYouAnswered[0]?.event.title, board?.name])
    expect(text).toBe(allAtOnce)
  const each = injections.map((text) => text.replaceAll('\u0000', ''))
  expect(board?.topics.map(({ title }) => title)).toEqual(each)
  expect(board?.topics.map(({ details }) => details)).toEqual(each)
  expect(board?.lines.map(({ text }) => text)).toEqual(each)
})

test('a mail has one subject and runs no scripts', async ({ page, context }) => {
  const complaints = await watch(context)
  const ask = await fetch(`${site.base}/api/sign-in`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ email: 'somebody@example.org' }),
  })
  expect(ask.status).toBe(202)
  type Mail = { to: string; subject: string; html: string }
  const mails = async () => (await (await fetch(`${site.base}/api/local/mail`)).json()) as Mail[]
  await expect.poll(async () => (await mails()).length, { timeout: 15_000 }).toBeGreaterThan(0)
  for (const { subject, html } of await mails()) {
    expect(subject).not.toMatch(/[\r\n]/)
    expect((await partsThatRun(page, html)).found).toEqual([])
  }
  await visit(page, '/local/mail', complaints)
  expect(complaints).toEqual([])
})
