import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { type APIRequestContext, request } from '@playwright/test'
import * as fc from 'fast-check'
import { strFromU8, unzipSync } from 'fflate'
import { DomUtils, parseDocument } from 'htmlparser2'
import ICAL from 'ical.js'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { OwnSite } from '#tests/support/sites/own-site'
import { copyMigrated } from '#tests/support/sites/seeded-folder'
import { awaitMail, linkTo, signInByApi } from '#tests/support/sites/site'
import { compileCacheEnv } from '#tests/support/sites/start-program'
import { type TextKind, textKinds, typedText } from '#tests/support/text/typed-text'

// Each kind of text goes the whole way, through the routes: event, RSVP, email, calendar, board, notes, topic, library, tag,
// search, export, and import into an empty site. PROPERTY_SEED=7 draws other texts.

const seed = Number(process.env.PROPERTY_SEED ?? 1)

/** The longest text that each field takes. */
const limits = { title: 120, place: 200, name: 60, topic: 140, question: 140, answer: 500, resource: 200, tag: 40 }
type Texts = Record<keyof typeof limits, string>

async function textsOf(kind: TextKind): Promise<Texts> {
  const fields = Object.entries(limits).map(([field, max]) => [field, typedText(max, kind)])
  return (
    await fc.sample(fc.record(Object.fromEntries(fields)), { seed, numRuns: 1, plugins: [fc.unbiased()] })
  )[0] as Texts
}

type Site = { server: OwnSite; organizer: APIRequestContext; visitor: APIRequestContext }
type Named = { id: string; slug: string }

/** What a journey leaves on the site. `mark` is a word that only its texts have. */
type Journey = { texts: Texts; mark: string; event: Named }

const community = 'Tea & Talk…'
const servers: OwnSite[] = []

async function anEmptySite(): Promise<Site> {
  const server = await OwnSite.prepare('journey', () => ({ ORGANIZER_EMAIL: 'olga@example.org' }))
  servers.push(server)
  await copyMigrated(server.folder)
  const env = { ...process.env, ...compileCacheEnv(), QUORUM_DATA: server.folder }
  await promisify(execFile)(process.execPath, ['lib/cli/seed.ts', '--empty', community], { env })
  await server.start()
  const client = () => request.newContext({ baseURL: server.url })
  const site = { server, organizer: await client(), visitor: await client() }
  await signInByApi(site.organizer, 'organizer')
  return site
}

let first: Site
let second: Site
const journeys: Journey[] = []
let marks = 0

beforeAll(async () => {
  ;[first, second] = await Promise.all([anEmptySite(), anEmptySite()])
})

afterAll(() => Promise.all(servers.map((server) => server.remove())))

/** Gets JSON, or posts `data`. */
async function call<Answer>(client: APIRequestContext, path: string, data?: object): Promise<Answer> {
  const answer = await (data ? client.post(path, { data }) : client.get(path))
  expect(answer.ok(), `${path}: ${answer.status()} ${await answer.text()}`).toBe(true)
  return answer.json()
}

/** The main part of a page that must exist. */
async function open(client: APIRequestContext, path: string) {
  const answer = await client.get(path)
  expect(answer.status(), path).toBe(200)
  const main = DomUtils.getElementsByTagName('main', parseDocument(await answer.text()))
  const all = (tag: string) => DomUtils.getElementsByTagName(tag, main)
  const links = all('a').map((link) => ({ words: DomUtils.textContent(link), href: link.attribs.href ?? '' }))
  return {
    text: DomUtils.textContent(main),
    heading: DomUtils.textContent(all('h1')),
    links,
    forms: all('form'),
    url: answer.url(),
  }
}

/** Submits the form that has the first of these fields, as a browser without scripts does. Returns where it ends. */
async function submit(client: APIRequestContext, path: string, typed: Record<string, string>): Promise<string> {
  const [field = ''] = Object.keys(typed)
  const { forms, url } = await open(client, path)
  const form = forms.find((one) => DomUtils.existsOne(({ attribs }) => attribs.name === field, one))
  if (!form) throw new Error(`No form at ${path} has the field ${field}.`)
  const hidden = DomUtils.findAll(({ attribs }) => attribs.type === 'hidden', form).map(({ attribs }) => [
    attribs.name,
    attribs.value ?? '',
  ])
  const fields = { ...Object.fromEntries(hidden), ...typed }
  const body = form.attribs.enctype === 'multipart/form-data' ? { multipart: fields } : { form: fields }
  const headers = { accept: 'text/html', origin: new URL(url).origin }
  const answer = await client.post(form.attribs.action || path, { ...body, headers })
  expect(answer.status(), `the form at ${path}`).toBe(200)
  return answer.url()
}

/** The event of a calendar file. Its summary may have the community after the title, and then isolates their directions. */
function eventIn(ics: string): { title: string; place: string } {
  const { summary, location } = new ICAL.Event(new ICAL.Component(ICAL.parse(ics)).getAllSubcomponents('vevent')[0])
  return { title: summary.replace(`, ${community}`, '').replace(/^\u2068|\u2069$/g, ''), place: location }
}

/** Publishes an event that began ten minutes ago. */
async function publishEvent({ organizer }: Site, { title, place, question }: Texts, mark: string): Promise<Named> {
  const [start = '', end = ''] = [-10, 50].map((minutes) => new Date(Date.now() + minutes * 60_000).toISOString())
  const times = { date: start.slice(0, 10), startTime: start.slice(11, 16), endTime: end.slice(11, 16) }
  const fields = { ...times, timeZone: 'UTC', mode: 'in-person', title, place, summary: mark, questions: question }
  const event = await call<Named>(organizer, '/api/organize/events', fields)
  await call(organizer, `/api/organize/events/${event.id}/status`, { action: 'publish' })
  return event
}

async function rsvp({ server }: Site, { texts, mark, event }: Journey): Promise<void> {
  // A client of its own, since Confirm signs the guest in.
  await using visitor = await request.newContext({ baseURL: server.url })
  const { title, place, name, topic, question, answer } = texts
  const email = `${mark}@example.org`
  expect(await submit(visitor, paths.event(event.slug), { name, email, topic })).toContain('sent=1')
  const asked = await awaitMail(visitor, email, /^Confirm/)
  expect(asked.subject).toContain(title)
  const link = linkTo(asked, '/rsvp/')
  expect((await open(visitor, link)).text).toContain(question)
  await submit(visitor, link, { answer1: answer, name, topic, action: 'confirm' })
  const invitation = await awaitMail(visitor, email, /^(?!Confirm)/)
  expect(eventIn(invitation.attachments[0]?.content ?? '')).toMatchObject({ title, place })
}

/** Discusses the guest's topic, closes the board, and publishes the notes that it makes. */
async function holdMeeting({ organizer }: Site, { texts, mark, event }: Journey): Promise<void> {
  const command = (type: string, more: object) =>
    call(organizer, paths.api.boardCommands(event.id), { id: newId(), type, ...more })
  await call(organizer, paths.api.boardParticipants(event.id), { id: newId(), name: 'Olga', member: true })
  expect((await open(organizer, paths.board(event.slug))).text).toContain(texts.topic)
  const { topics } = await call<{ topics: { id: string; title: string }[] }>(organizer, paths.api.board(event.id))
  expect(topics).toMatchObject([{ title: texts.topic }])
  const topicId = topics[0]?.id
  for (const phase of ['voting', 'discussing']) await command('set-phase', { phase })
  await command('start-topic', { topicId })
  await command('add-line', { topicId, kind: 'note', text: `About ${mark}` })
  await command('set-phase', { phase: 'closed' })
  await command('set-takeaway', { text: texts.topic })
  const path = `/api/organize/events/${event.id}/notes`
  const draft = async () =>
    (await call<{ notes: { markdown: string; revision: number } | null }>(organizer, path)).notes
  await expect.poll(async () => (await draft())?.markdown).toContain('## Takeaways')
  expect((await draft())?.markdown).toContain(mark)
  const { markdown, revision } = (await draft()) ?? {}
  await call(organizer, path, { action: 'publish', markdown, revision })
}

async function addToLibrary({ organizer }: Site, { texts, mark }: Journey): Promise<void> {
  const { title, resource, name: author, tag, topic } = texts
  const paper = { title: resource, kind: 'paper', url: `https://example.org/${mark}`, author, line: mark, tags: [tag] }
  await call(organizer, '/api/organize/resources', paper)
  const page = { markdown: mark, title, description: mark, author, tags: tag, ideas: topic, sources: resource }
  const more = { kind: 'article', day: '2026-01-08', intent: 'publish' }
  expect(await submit(organizer, paths.organizeEntry('new'), { ...page, ...more })).toContain('done=')
}

/** Checks that each page shows the texts as they were typed. It finds the pages by search, and by their links. */
async function readAll({ visitor, organizer }: Site, { texts, mark, event }: Journey): Promise<void> {
  const { title, place, name, topic, question, answer, resource, tag } = texts
  const eventPage = await open(visitor, paths.event(event.slug))
  expect(eventPage).toMatchObject({ heading: title, text: expect.stringContaining(place) })
  const calendar = await (await visitor.get(paths.eventCalendar(event.slug))).text()
  expect(eventIn(calendar)).toMatchObject({ title, place })
  expect(await call(organizer, `/api/organize/events/${event.id}/guests`)).toMatchObject({
    guests: [{ name, answers: [{ question, answer }] }],
  })
  const notes = await open(visitor, paths.notes(event.slug))
  expect(notes.heading).toContain(title)
  expect(notes.links.map(({ words }) => words)).toContain(topic)

  type Found = { results: { kind: string; title: string; href: string }[] }
  const { results } = await call<Found>(visitor, paths.api.search(mark))
  const follow = async (kind: string, heading: string) => {
    const found = results.find((result) => result.kind === kind)
    expect(found, `a ${kind} in ${JSON.stringify(results)}`).toMatchObject({ title: heading })
    const page = await open(visitor, found?.href ?? '')
    expect(page.heading).toBe(heading)
    return page
  }
  await follow('topic', topic)
  expect((await follow('page', title)).text).toContain(name)
  const tagLink = (await follow('resource', resource)).links.find(({ href }) => href.startsWith('/tags/'))
  const tagPage = await open(visitor, tagLink?.href ?? '')
  expect(tagPage.heading).toBe(tag)
  expect(tagPage.links.map(({ words }) => words)).toEqual(expect.arrayContaining([title, resource]))
}

/** Runs a journey. `rename` gives its event another slug before the first RSVP. */
async function travel(kind: TextKind, rename = async (event: Named) => event): Promise<Journey> {
  const texts = await textsOf(kind)
  // Far enough apart that search doesn't take one for a typo of another.
  const mark = `zq${String.fromCharCode(97 + marks++).repeat(6)}x`
  const journey = { texts, mark, event: await rename(await publishEvent(first, texts, mark)) }
  await rsvp(first, journey)
  await holdMeeting(first, journey)
  await addToLibrary(first, journey)
  await readAll(first, journey)
  for (const picture of [paths.eventPicture, paths.notesPicture])
    expect((await first.visitor.get(picture(journey.event.slug))).headers()['content-type']).toBe('image/png')
  journeys.push(journey)
  return journey
}

test.each(textKinds)('takes text from an RSVP to the library: %s', async (kind) => {
  await travel(kind)
})

test('numbers the slugs of the longest titles when they come again', async () => {
  expect((await travel('the longest allowed')).event.slug).toMatch(/-2$/)
})

test('serves the slugs that earlier releases made', async () => {
  const slug = 'node.js_vs.-deno~2.0...'
  const rename = (table: string, where: string, value: string) =>
    first.server.rows(`UPDATE "${table}" SET "slug" = $1 WHERE "${where}" = $2`, slug, value)
  const journey = await travel('punctuation', async ({ id }) => {
    await rename('Event', 'id', id)
    return { id, slug }
  })
  await rename('NotesTopic', 'eventId', journey.event.id)
  await rename('Resource', 'line', journey.mark)
  await rename('Entry', 'description', journey.mark)
  for (const path of [paths.topic(slug, slug), paths.resource(slug), paths.entry(slug)]) await open(first.visitor, path)
  await readAll(first, journey)
})

test('gives the events of a series its title, whatever that is', async () => {
  const from = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10)
  const repeats = { repeat: 'weekly', weekday: 'TH', from, ahead: 1, publishes: true }
  const usual = { ...repeats, startTime: '18:00', endTime: '19:00', timeZone: 'UTC', mode: 'in-person' }
  for (const { title, place } of await Promise.all(textKinds.map(textsOf))) {
    const { id } = await call<Named>(first.organizer, '/api/series', { ...usual, title, place })
    const { dates } = await call<{ dates: { event: Named | null }[] }>(first.organizer, `/api/series/${id}`)
    const { slug } = await call<Named>(first.organizer, `/api/organize/events/${dates[0]?.event?.id}`)
    // A journey above has taken this number, so the series counts on.
    const expected = { title: title.replace('№ 5', '№ 6'), place }
    expect(await call(first.visitor, paths.api.event(slug))).toMatchObject(expected)
  }
})

test('imports the export of all that into an empty site', async () => {
  const zip = await (await first.organizer.get(paths.api.export())).body()
  const pages = Object.entries(unzipSync(zip)).filter(([path]) => /public\/events\/.+\.html$/.test(path))
  const headings = pages.map(([, html]) =>
    DomUtils.textContent(DomUtils.getElementsByTagName('h1', parseDocument(strFromU8(html)))),
  )
  expect(journeys).toHaveLength(marks)
  expect(headings).toEqual(expect.arrayContaining(journeys.map(({ texts }) => texts.title)))
  await call(second.organizer, paths.api.import(), { fileName: 'export.zip', file: zip.toString('base64') })
  for (const journey of journeys) await readAll(second, journey)
})
