import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { encode } from 'next-auth/jwt'
import { Pool } from 'pg'
import { formatTimeboxes } from '#domains/site/rules-timeboxes'
import { meetingRow } from '#tests/support/community/meeting'
import { fingerprint, siteDatabase } from '#tests/support/database/dump'
import { insertions, type TableRow } from '#tests/support/database/rows'
import type { Role } from '#tests/support/roles/roles'

type Meeting = { id: string; slug: string; title: string }

/** People, events and related rows for one row of a role table, with a Cookie header per role. */
export type World = {
  /**
   * Published and upcoming: the attendee has a seat, the guest has joined its board, the moderator runs it. Its notes are a
   * draft.
   */
  event: Meeting
  /** Run by the moderator of another event. */
  other: Meeting
  draft: Meeting
  cancelled: Meeting
  /** Over, without notes; run by the moderator. */
  past: Meeting
  /** Over, with published notes. */
  noted: Meeting
  /** A series on second Thursdays, without events. */
  series: string
  /** The person that actions are about. */
  bystander: { id: string; email: string }
  moderatorId: string
  /** A report, a confirmed offer, and a resource; below, a published and a draft entry of the library. */
  report: string
  offer: string
  resource: string
  /** A mail that could not be delivered. */
  mail: string
  entry: { id: string; slug: string }
  draftEntry: { id: string; slug: string }
  personIds: Record<Role, string | null>
  cookies: Record<Role, string>
  /** The site's settings, as its form sends them. */
  site: Record<string, string>
  /** An id that does not exist. */
  unknown: string
  fresh: () => string
}

/** Access to the running site: its database, URL, key and id. With `later`, `insert` keeps rows for one common statement. */
export type Site = { client: Pool; base: string; secret: string; instance: string; later?: TableRow[] }

/** Connects to the running test site. Call `leaveSite` at the end. */
export async function reachSite(baseURL: string | undefined): Promise<Site> {
  // Several boards are prepared at once, and each connection runs one query at a time.
  const client = new Pool({ connectionString: await siteDatabase(), max: 4 })
  const read = (name: string) => readFileSync(join(siteFolder(), name), 'utf8')
  return { client, base: baseURL ?? '', secret: read('secret'), instance: read('id') }
}

/** Deletes the created data and disconnects. */
export async function leaveSite(site: Site): Promise<void> {
  await forgetWorlds(site)
  await site.client.end()
}

const cookieName = (site: Site, name: string) => `quorum-${site.instance}-${name}`

/** Inserts a row into a table of the site. */
export async function insert({ client, later }: Site, table: string, row: Record<string, unknown>): Promise<void> {
  if (later) later.push([table, row])
  else await client.query(...insertions([[table, row]]))
}

/** Creates an event, by default published and upcoming. */
export async function meeting(site: Site, change: Record<string, unknown> = {}): Promise<Meeting> {
  const event = meetingRow({ title: 'A meeting of roles', ...change })
  await insert(site, 'Event', event)
  return event
}

const over = {
  startsAt: new Date('2024-01-11T02:00:00Z'),
  endsAt: new Date('2024-01-11T03:00:00Z'),
  date: '2024-01-10',
}

async function person(site: Site, role: 'member' | 'organizer' = 'member'): Promise<{ id: string; email: string }> {
  const id = randomUUID()
  const email = `${id}@example.org`
  await insert(site, 'Person', { id, email, name: 'A role', role })
  return { id, email }
}

/** Creates a session for this person, and returns its Cookie header. */
export async function signedIn(site: Site, personId: string): Promise<string> {
  const id = randomUUID()
  await insert(site, 'Session', { id, personId, userAgent: 'roles', expiresAt: new Date(Date.now() + 3_600_000) })
  const name = cookieName(site, 'session')
  return `${name}=${await encode({ token: { sid: id }, secret: site.secret, salt: name, maxAge: 3_600 })}`
}

/** Joins a board as a guest, and returns the guest's Cookie header. */
export async function joinedAsGuest(
  site: Site,
  boardId: string,
  name = `Guest ${randomUUID().slice(0, 8)}`,
): Promise<string> {
  const answer = await fetch(`${site.base}/api/boards/${boardId}/participants`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id: randomUUID(), name }),
  })
  if (!answer.ok) throw new Error(`The guest could not join: ${answer.status}`)
  return answer.headers
    .getSetCookie()
    .map((line) => line.split(';')[0])
    .join('; ')
}

/** Notes with the topic "Tea", whose id is that of the event. */
async function notes(site: Site, event: Meeting, status: 'draft' | 'published'): Promise<void> {
  const publishedAt = status === 'published' ? new Date() : null
  const tree = { type: 'root', children: [] }
  await insert(site, 'Notes', { eventId: event.id, markdown: 'Notes.', tree, status, publishedAt })
  await insert(site, 'NotesTopic', { eventId: event.id, id: event.id, position: 1, title: 'Tea', slug: 'tea' })
}

const marked = 'A row of roles'

async function series(site: Site): Promise<string> {
  const id = randomUUID()
  const when = { rule: 'FREQ=MONTHLY;BYDAY=2TH', firstDate: '2099-07-09', startTime: '18:00', endTime: '19:00' }
  const row = { id, title: marked, summary: '', mode: 'online', ...when, timeZone: 'Europe/Berlin' }
  await insert(site, 'Series', { ...row, ahead: 1, publishes: false })
  return id
}

async function entry(site: Site, status: 'draft' | 'published'): Promise<{ id: string; slug: string }> {
  const id = randomUUID()
  const text = { markdown: 'Words.', tree: { type: 'root', children: [] }, words: 1, sources: '[]', ideas: '[]' }
  const row = {
    id,
    slug: `roles-${id}`,
    kind: 'article',
    title: marked,
    description: marked,
    day: '2024-01-10',
    ...text,
  }
  await insert(site, 'Entry', { ...row, status, publishedAt: status === 'published' ? new Date() : null })
  return { id, slug: row.slug }
}

async function papers(
  site: Site,
): Promise<Pick<World, 'report' | 'offer' | 'resource' | 'mail' | 'entry' | 'draftEntry'>> {
  const [report, offer, resource, mail] = [randomUUID(), randomUUID(), randomUUID(), randomUUID()]
  await insert(site, 'Report', { id: report, what: marked })
  const at = new Date()
  const agreed = { source: 'home', askedAt: at, confirmedAt: at }
  await insert(site, 'Subscription', { id: randomUUID(), email: `${randomUUID()}@example.org`, ...agreed })
  const who = { kind: 'volunteer', name: marked, email: `${offer}@example.org`, answers: { help: marked } }
  await insert(site, 'Offer', { id: offer, ...who, confirmedAt: new Date() })
  await insert(site, 'Resource', { id: resource, slug: `roles-${resource}`, title: marked, kind: 'talk', line: marked })
  const failed = { kind: 'test', recipient: `${mail}@example.org`, payload: {}, failedAt: new Date() }
  await insert(site, 'OutgoingMail', { id: mail, ...failed, lastError: 'Nobody there.' })
  return {
    report,
    offer,
    resource,
    mail,
    entry: await entry(site, 'published'),
    draftEntry: await entry(site, 'draft'),
  }
}

async function settings({ client }: Site): Promise<Record<string, string>> {
  const [row] = (await client.query('SELECT * FROM "Site"')).rows as Record<string, unknown>[]
  const texts = (await client.query('SELECT key, markdown FROM "SiteText"')).rows as { key: string; markdown: string }[]
  const { logo: _logo, topics, ladder, ...plain } = row ?? {}
  const kept = Object.entries(plain).filter(([, value]) => value !== null && value !== false)
  return {
    ...Object.fromEntries(kept.map(([name, value]) => [name, String(value)])),
    ...Object.fromEntries(texts.map(({ key, markdown }) => [key, markdown])),
    topics: (topics as string[]).join('\n'),
    ladder: formatTimeboxes(ladder as number[]),
  }
}

/** Creates a new world. */
export async function makeWorld(site: Site): Promise<World> {
  const later: TableRow[] = []
  const world = await imagine({ ...site, later })
  await site.client.query(...insertions(later))
  world.cookies.guest = await joinedAsGuest(site, world.event.id)
  return world
}

/** A world whose rows are still to be inserted, and whose guest has not joined. */
async function imagine(site: Site): Promise<World> {
  const [event, other, draft, cancelled, past, noted] = [
    await meeting(site, { wantedSpeakers: 20 }),
    await meeting(site),
    await meeting(site, { status: 'draft' }),
    await meeting(site, { status: 'cancelled' }),
    await meeting(site, over),
    await meeting(site, over),
  ]
  const [attendee, member, elsewhere, moderator, organizer, bystander] = [
    await person(site),
    await person(site),
    await person(site),
    await person(site),
    await person(site, 'organizer'),
    await person(site),
  ]
  const seat = { id: randomUUID(), eventId: event.id, personId: attendee.id, status: 'going', queuedAt: new Date() }
  await insert(site, 'Rsvp', seat)
  for (const { id } of [event, past]) await insert(site, 'EventModerator', { eventId: id, personId: moderator.id })
  await insert(site, 'EventModerator', { eventId: other.id, personId: elsewhere.id })
  await notes(site, event, 'draft')
  await notes(site, noted, 'published')
  const personIds = {
    visitor: null,
    guest: null,
    attendee: attendee.id,
    member: member.id,
    elsewhere: elsewhere.id,
    moderator: moderator.id,
    organizer: organizer.id,
  }
  const sessions: [string, string][] = []
  for (const [role, id] of Object.entries(personIds)) sessions.push([role, id === null ? '' : await signedIn(site, id)])
  return {
    event,
    other,
    draft,
    cancelled,
    past,
    noted,
    bystander,
    moderatorId: moderator.id,
    series: await series(site),
    ...(await papers(site)),
    personIds,
    cookies: Object.fromEntries(sessions) as Record<Role, string>,
    site: await settings(site),
    unknown: randomUUID(),
    fresh: randomUUID,
  }
}

/** A hash of the site's rows, by table, once no job is running. Leaves out what every request may change. */
export async function settled({ client }: Site): Promise<Record<string, string>> {
  const due = `SELECT count(*)::int AS due FROM graphile_worker._private_jobs WHERE run_at <= now() AND attempts < max_attempts`
  const left = async () => (await client.query<{ due: number }>(due)).rows[0]?.due
  await expect.poll(left, { intervals: [10], timeout: 15_000 }).toBe(0)
  return fingerprint(client, ['public."RateLimit"', 'public."Session"'])
}

/** Deletes what the role tests created, so that other tests find the original sample. */
async function forgetWorlds({ client }: Site): Promise<void> {
  await client.query(`DELETE FROM "Event" WHERE title IN ('A meeting of roles', $1)`, [marked])
  // The API's examples make series with drafts, and change the one above.
  const made = `SELECT id FROM "Series" WHERE title IN ('Coffee Chat #01', 'Some words')`
  await client.query(`DELETE FROM "Event" WHERE "seriesId" IN (${made})`)
  await client.query(`DELETE FROM "Series" WHERE id IN (${made})`)
  await client.query(`DELETE FROM "Event" WHERE title = 'An hour by API'`)
  await client.query(`DELETE FROM "Person" WHERE email = 'a-guest-by-api@example.org'`)
  await client.query(`DELETE FROM "Series" WHERE title IN ('A meeting of roles', $1)`, [marked])
  await client.query(`DELETE FROM "Report" WHERE what = $1`, [marked])
  await client.query(`DELETE FROM "Resource" WHERE title IN ('A paper by API', 'Some words')`)
  for (const table of ['Resource', 'Entry']) await client.query(`DELETE FROM "${table}" WHERE title = $1`, [marked])
  await client.query(`DELETE FROM "OutgoingMail" WHERE "lastError" = 'Nobody there.'`)
  await client.query(`DELETE FROM "Offer" WHERE name = $1`, [marked])
  await client.query(`DELETE FROM "Subscription" WHERE email ~ '^[0-9a-f-]{36}@example[.]org$'`)
  await client.query(`DELETE FROM "Person" WHERE email ~ '^[0-9a-f-]{36}@example[.]org$'`)
}

/** The data folder of the running test site. */
function siteFolder(): string {
  return join('.data', 'e2e', process.env.QUORUM_E2E_PORT ?? '')
}
