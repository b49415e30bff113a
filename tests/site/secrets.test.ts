import { randomUUID } from 'node:crypto'
import { strFromU8, unzipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { paths } from '#lib/paths'
import { aReminderLink } from '#tests/site/support/reminder-link'
import {
  aMeetingWithSharedNotes,
  anUpcomingDraft,
  aPastDraft,
  type SecretDraft,
  searchWord,
} from '#tests/site/support/secret-drafts'
import { siteUrl } from '#tests/site/support/shared-site'
import { type Answer, answersFrom, isFixed, placesIn, readable, telling } from '#tests/site/support/telling'
import { readFrames } from '#tests/support/network/sse'
import { act, actionIds, ask } from '#tests/support/roles/ask'
import { cell, isDone, type Role, roles } from '#tests/support/roles/roles'
import {
  insert,
  joinedAsGuest,
  leaveSite,
  makeWorld,
  meeting,
  reachSite,
  type Site,
  settled,
  signedIn,
  type World,
} from '#tests/support/roles/world'

// What only some people may see: how to join an event online and its door code, the email addresses of its guests, what its
// board hides, private notes and the room's link, drafts, and shared notes. Every page, and everything that API, feeds, calendars and search answer, is read as each role, and
// searched for all of them.

const room = 'secret-room-4711'
const code = 'QX-7788-ZT'
const passcode = 'mocha-2390-latte'

const hours = (count: number) => new Date(Date.now() + count * 3_600_000)

/** Everyone who does not run the board. */
const others: Role[] = ['visitor', 'guest', 'attendee', 'member', 'elsewhere']

/** A topic on a board that hides topics while people write, and their authors until voting ends. */
type Hidden = { eventId: string; board: string; title: string; topicId: string; author: string; by: string; id: string }

let site: Site
let world: World
/** People still write topics. */
let written: Hidden
/** The same for another event, on whose board they vote. */
let votedOn: Hidden
let voting: World

/** Searches repeat the first word of a title, so the rest tells whether it was found. */
const topic = /Vesuvius|quicksilver/
const votedTopic = /Stromboli/
/** Whose topic it is, in a page or an answer of the board. In files, the name alone tells. */
const whose = ({ id, by }: Hidden) => new RegExp(`authorId\\W+${id}|by ${by}|"proposedBy": "${by}"`)

beforeAll(async () => {
  site = await reachSite(siteUrl)
  world = await makeWorld(site)
  const place = `Hall ${world.unknown}`
  const change = `UPDATE "Event" SET mode = 'hybrid', "joinUrl" = $2, place = $3, "joinDetails" = $4 WHERE id = ANY($1)`
  const ids = [world.event.id, world.noted.id, world.past.id, world.cancelled.id]
  await site.client.query(change, [ids, `https://meet.example.org/${room}`, place, `Passcode: ${passcode}`])
  await insert(site, 'Venue', { place, directions: 'The blue door.', doorCode: code })

  const { id: personId } = world.bystander
  // Without a name, so that no page shows the address in its place.
  await site.client.query(`UPDATE "Person" SET name = '' WHERE id = $1`, [personId])
  for (const eventId of [world.event.id, world.past.id]) {
    const seat = { id: randomUUID(), eventId, personId, status: 'waitlisted', queuedAt: new Date() }
    await insert(site, 'Rsvp', { ...seat, awaitsApproval: true })
    for (const role of ['moderator', 'host']) await insert(site, 'EventRole', { eventId, personId, role })
  }

  written = await hide(world.event.id, 'Wilhelmina', 'Zorbing beneath Vesuvius', 'With quicksilver.')
  const event = await meeting(site)
  const eventId = event.id
  await insert(site, 'EventModerator', { eventId, personId: world.moderatorId })
  const seat = { id: randomUUID(), eventId, personId: world.personIds.attendee, status: 'going', queuedAt: new Date() }
  await insert(site, 'Rsvp', seat)
  votedOn = await hide(eventId, 'Theodora', 'Knitting above Stromboli', 'With lava.')
  await setPhase(votedOn, 'voting')
  const guest = `${world.cookies.guest}; ${await joinedAsGuest(site, eventId)}`
  voting = { ...world, event, cookies: { ...world.cookies, guest } }
  // The search could find them from now on.
  const find = async (secret: RegExp, word: string) =>
    telling(await answersFrom(site, world, 'organizer', [`/api/search?q=${word}`]), secret).length > 0
  await vi.waitUntil(() => find(topic, 'zorbing'), { timeout: 30_000 })
  await vi.waitUntil(() => find(votedTopic, 'knitting'), { timeout: 30_000 })
})

afterAll(async () => {
  await site.client.query('DELETE FROM "Venue" WHERE "doorCode" = $1', [code])
  await leaveSite(site)
})

/** Proposes a topic on the board of an event, as a guest with this name. */
async function hide(eventId: string, by: string, title: string, details: string): Promise<Hidden> {
  const board = `${site.base}/api/boards/${eventId}`
  const author = await joinedAsGuest(site, eventId, by)
  const id = (await look(board, author)).me?.id ?? ''
  await post(board, world.cookies.moderator, 'participants', { name: 'Mo' })
  const settings = { topicsHidden: true, authorsHidden: true }
  await post(board, world.cookies.moderator, 'commands', { type: 'change-settings', settings })
  const topicId = await post(board, author, 'commands', { type: 'propose', title, details })
  return { eventId, board, title, topicId, author, by, id }
}

const setPhase = ({ board }: Hidden, phase: string) =>
  post(board, world.cookies.moderator, 'commands', { type: 'set-phase', phase })

type Look = { version: number; me: { id: string; code?: string } | null }
const look = async (board: string, cookie = '') => (await (await fetch(board, { headers: { cookie } })).json()) as Look

async function post(board: string, cookie: string, part: string, sent: object): Promise<string> {
  const id = world.fresh()
  const headers = { cookie, 'content-type': 'application/json' }
  const answer = await fetch(`${board}/${part}`, { method: 'POST', headers, body: JSON.stringify({ id, ...sent }) })
  expect(answer.status, await answer.text()).toBe(200)
  return id
}

const files = ({ eventId }: Hidden) =>
  ['md', 'csv', 'json'].map((format) => `/api/boards/${eventId}/export?format=${format}`)
/** Where an organizer reads the addresses of guests. */
const guestLists = () =>
  [world.event.id, world.past.id].flatMap((eventId) => [
    paths.organizeEvent(eventId),
    paths.organizeGuests(eventId, { show: 'waitlisted' }),
    paths.organizeGuests(eventId, { show: 'to-approve' }),
    paths.organizeGuests(eventId, { open: 'addresses' }),
    paths.organizeDoor(eventId),
    paths.organizeDoor(eventId, world.bystander.id),
    paths.organizeModerators(eventId),
    paths.organizeNotes(eventId),
    paths.api.guestsFile(eventId),
  ])

/** Where people could find a topic. */
function placesOf(hidden: Hidden): string[] {
  const [word = '', next] = hidden.title.toLowerCase().split(' ')
  return [
    ...[`/search?q=${word}`, `/search?q=${word.slice(0, -1)}`],
    ...[`/api/search?q=${word}`, `/api/search?q=kind:topic+${word}`],
    ...[...files(hidden), `/api/boards/${hidden.eventId}/similar?q=${word}+${next}`],
  ]
}

const searches = [room, 'secret', code, passcode, 'mocha', 'meet.example.org'].flatMap((typed) => [
  `/search?q=${typed}`,
  `/api/search?q=${typed}`,
])

const read = new Map<Role, Promise<Answer[]>>()
/** What the site answers to a role: every page, and everything that programs read. Only two roles read the fixed ones. */
function answers(role: Role): Promise<Answer[]> {
  const all = [...Object.keys(readable(world)), ...searches, ...guestLists(), ...placesOf(written)]
  const more = [...Object.keys(readable(voting)), ...placesOf(votedOn)]
  const addresses = [...all, ...(others.includes(role) ? more : [])].filter(
    (address) => role === 'visitor' || role === 'organizer' || !isFixed(address),
  )
  const known = read.get(role) ?? answersFrom(site, voting, role, new Set(addresses))
  read.set(role, known)
  return known
}

/**
 * Leaves out the addresses that the next test shows to be closed to a role. A refusal can still carry a page's data, so
 * the role with the most rights in each scene reads them all.
 */
function openTo(role: Role, addresses: Iterable<string>): string[] {
  const rows = readable(world)
  const isClosed = (cells = '200') => isDone(cell(cells, 'organizer')) && !isDone(cell(cells, role))

  return [...addresses].filter((address) => !isClosed(rows[address]))
}

/**
 * Who reads a scene in which only the moderator has a part. The guest is a visitor there, since their cookie is for another
 * board. The attendee has no seat there, and so stands for the member.
 */
const outsiders: Role[] = ['visitor', 'attendee', 'moderator']

/** What these addresses answer to one of the outsiders. None may fail. */
async function answersToOutsider(role: Role, addresses: Set<string>): Promise<Answer[]> {
  await site.client.query('DELETE FROM "RateLimit"')
  const sent = await answersFrom(site, world, role, role === 'moderator' ? addresses : openTo(role, addresses))

  expect(sent.filter(({ outcome }) => outcome === '500').map(({ address }) => address)).toEqual([])
  return sent
}

test('pages and what programs read: answer each role as the table says, and change nothing', async () => {
  await site.client.query('DELETE FROM "RateLimit"')
  const rows = readable(world)
  // All that reading may write: the first look at a board creates it.
  await answersFrom(site, world, 'organizer', [`/api/boards/${world.draft.id}`])
  const before = await settled(site)
  const wrong: string[] = []
  for (const role of roles)
    for (const { address, outcome } of await answers(role)) {
      const wanted = cell(rows[address] ?? outcome, role)
      if (outcome !== wanted) wrong.push(`${address} as ${role}: ${outcome}, not ${wanted}`)
    }
  expect(wrong).toEqual([])
  // The one read that is logged: the organizer has downloaded everyone's data.
  const exports = await site.client.query(
    `DELETE FROM "AuditEntry" WHERE "act" = 'community-exported' AND "actorId" = $1`,
    [world.personIds.organizer],
  )
  expect(exports.rowCount).toBe(1)
  expect(await settled(site)).toEqual(before)
})

test('gives the link to join only to moderators and organizers, and door code and passcode to people with a seat too', async () => {
  const page = `/events/${world.event.slug}`
  for (const role of roles) {
    const links = telling(await answers(role), room)
    const hosts = role === 'moderator' || role === 'organizer'
    if (hosts) expect(links, role).toEqual(expect.arrayContaining([page, `${page}/board`]))
    else expect(links, role).toEqual([])
    for (const secret of [code, passcode]) {
      const told = telling(await answers(role), secret)
      if (hosts || role === 'attendee') expect(told, role).toContain(page)
      else expect(told, role).toEqual([])
    }
    // Guests have a personal link instead, which is a secret too.
    const seen = await answers(role)
    const personal = ['href="/j/', 'action="/api/join/'].flatMap((link) => telling(seen, link))
    for (const shown of [page, `${page}/board`]) expect(personal.includes(shown), role).toBe(role === 'attendee')
  }
})

test('gives the email addresses of guests to organizers only', async () => {
  for (const role of roles) {
    const told = telling(await answers(role), world.bystander.email)
    if (role === 'organizer')
      expect(told).toEqual(
        expect.arrayContaining([
          paths.api.guestsFile(world.event.id),
          paths.organizeGuests(world.event.id, { show: 'to-approve' }),
          paths.organizeDoor(world.event.id),
          paths.organizeModerators(world.event.id),
        ]),
      )
    else expect(told, role).toEqual([])
  }
})

test('shows nothing of a person behind the link to their reminders, and keeps that link private', async () => {
  const { email, url } = await aReminderLink(site, world)
  await site.client.query(`UPDATE "Person" SET name = 'Philomena' WHERE email = $1`, [email])
  expect((await fetch(url)).headers.getSetCookie()).toEqual([])

  for (const role of roles) {
    const page = await fetch(url, { headers: { cookie: world.cookies[role] } })
    const text = await page.text()

    expect(text, role).toContain('aria-checked="true"')
    for (const secret of [email, 'Philomena']) expect(text, role).not.toContain(secret)
    expect(Object.fromEntries(page.headers), role).toMatchObject({
      'cache-control': expect.stringContaining('no-store'),
      'referrer-policy': 'same-origin',
      'x-robots-tag': 'noindex',
    })
  }
})

/** Follows the stream of the first board while something happens on it. Returns all that was sent. */
async function streamed(role: Role, happen: () => Promise<unknown>): Promise<string> {
  const { board } = written
  const stop = new AbortController()
  const frames: { event: string; data: unknown }[] = []
  const reading = (async () => {
    for await (const frame of readFrames(`${board}/stream`, { cookie: world.cookies[role] }, stop.signal))
      frames.push(frame)
  })()
  await expect.poll(() => frames.length).toBeGreaterThan(0)
  await happen()
  const { version } = await look(board)
  await expect.poll(() => JSON.stringify(frames)).toMatch(new RegExp(`"(?:to|version)":${version}\\b`))
  stop.abort()
  await reading
  return JSON.stringify(frames)
}

test('gives a topic to moderators alone while people write', async () => {
  const { board, author, title, topicId } = written
  const write = () => post(board, author, 'commands', { type: 'propose', title, details: 'With quicksilver.' })
  expect(await streamed('visitor', write)).not.toMatch(topic)
  for (const role of others) {
    const edit = { type: 'edit-topic', topicId, title, details: `More quicksilver for the ${role}.` }
    expect(await streamed(role, () => post(board, author, 'commands', edit)), role).not.toMatch(topic)
  }

  for (const role of others) {
    expect(telling(await answers(role), topic), role).toEqual([])
    expect(telling(await answers(role), whose(written)), role).toEqual([])
  }
  const told = telling(await answers('moderator'), topic)
  expect(told).toContain(`/api/boards/${written.eventId}`)
  expect(told.filter((address) => files(written).includes(address))).toEqual([])
  expect(telling(await answers('organizer'), topic)).toContain('/api/search?q=zorbing')
})

test('gives its author to moderators alone until voting ends', async () => {
  const frames = await streamed('guest', () => setPhase(written, 'voting'))
  expect(frames).toMatch(topic)
  expect(frames).not.toMatch(whose(written))
  for (const role of others) {
    const sent = await answers(role)
    expect(telling(sent, votedTopic).length, role).toBeGreaterThan(5)
    expect(telling(sent, whose(votedOn)), role).toEqual([])
    const inFiles = sent.filter(({ address }) => files(votedOn).includes(address))
    expect(telling(inFiles, new RegExp(votedOn.by)), role).toEqual([])
  }
  const here = [`/api/boards/${written.eventId}`]
  const tellWhose = async (role: Role) => telling(await answersFrom(site, world, role, here), whose(written))
  expect(await tellWhose('moderator')).toHaveLength(1)
  expect(await streamed('guest', () => setPhase(written, 'discussing'))).toMatch(whose(written))
  expect(await tellWhose('member')).toEqual([])
  expect(await tellWhose('guest')).toHaveLength(1)
})

test('shows the notes and people of a private meeting that is over only to those who took part, closed or not', async () => {
  for (const closes of [true, false]) {
    const privately = { chathamHouse: true, notesHidden: true }
    const event = await meeting(site, { ...privately, startsAt: hours(-0.5), endsAt: hours(0.5) })
    const board = `${site.base}/api/boards/${event.id}`
    const author = await joinedAsGuest(site, event.id, 'Bartholomew')
    const topicId = await post(board, author, 'commands', { type: 'propose', title: 'Saying no' })
    const participantIds = [(await look(board, author)).me?.id]
    await post(board, world.cookies.organizer, 'commands', { type: 'let-in', participantIds })
    await post(board, author, 'commands', { type: 'add-line', topicId, kind: 'note', text: 'Ask for a sabbatical' })
    await post(board, world.cookies.member, 'participants', { name: 'Mia', watching: true })
    if (closes) await post(board, world.cookies.organizer, 'commands', { type: 'set-phase', phase: 'closed' })
    else await site.client.query('UPDATE "Event" SET "endsAt" = $2 WHERE id = $1', [event.id, hours(-0.1)])
    const late = closes ? '' : await joinedAsGuest(site, event.id)

    const api = `/api/boards/${event.id}`
    const pages = [paths.event(event.slug), paths.board(event.slug), `${paths.board(event.slug)}/screen`]
    const addresses = [...pages, api, ...['md', 'csv', 'json'].map((format) => `${api}/export?format=${format}`)]
    const toldTo = async (cookie: string) => {
      const reader = { ...world, cookies: { ...world.cookies, guest: cookie } }
      const stop = new AbortController()
      const sent = await answersFrom(site, reader, 'guest', addresses)
      for await (const frame of readFrames(`${board}/stream`, { cookie }, stop.signal)) {
        sent.push({ address: 'stream', outcome: '200', text: JSON.stringify(frame) })
        if (frame.event === 'snapshot') break
      }
      stop.abort()
      return telling(sent, /Bartholomew|sabbatical/)
    }
    for (const cookie of [world.cookies.visitor, world.cookies.member, late]) expect(await toldTo(cookie)).toEqual([])
    expect(await toldTo(author)).toEqual(expect.arrayContaining([paths.board(event.slug), api, 'stream']))
  }
})

describe('a live meeting with private notes', () => {
  const note = /wombatlayoffs/
  let live: World
  let board: string
  let addresses: Set<string>
  let roomCode: string

  /** Everything that the site answers to a role, with the start of the board's stream. */
  async function sentTo(role: Role): Promise<Answer[]> {
    await site.client.query('DELETE FROM "RateLimit"')
    const sent = await answersFrom(site, live, role, role === 'member' ? addresses : openTo(role, addresses))

    const stop = new AbortController()
    for await (const frame of readFrames(`${board}/stream`, { cookie: live.cookies[role] }, stop.signal)) {
      sent.push({ address: 'stream', outcome: '200', text: JSON.stringify(frame) })
      if (frame.event === 'presence') break
    }
    stop.abort()
    return sent
  }

  const moderate = (command: object) => post(board, world.cookies.organizer, 'commands', command)

  beforeAll(async () => {
    const event = await meeting(site, { notesHidden: true, startsAt: hours(-0.2), endsAt: hours(0.8) })
    board = `${site.base}/api/boards/${event.id}`
    live = { ...world, event, cookies: { ...world.cookies, guest: await joinedAsGuest(site, event.id, 'x') } }
    // This member also volunteers, which anyone can.
    await post(board, world.cookies.member, 'participants', { name: 'Mia' })
    await insert(site, 'EventRole', { eventId: event.id, personId: world.personIds.member, role: 'note-taker' })

    const topicId = await moderate({ type: 'propose', title: 'Next year' })
    const ownerId = (await look(board, world.cookies.member)).me?.id
    await moderate({ type: 'set-tables', count: 2 })
    await moderate({ type: 'set-phase', phase: 'discussing' })
    await moderate({ type: 'start-topic', topicId })
    await moderate({ type: 'add-line', topicId, kind: 'takeaway', text: 'Expect wombatlayoffs' })
    await moderate({ type: 'add-line', topicId, kind: 'action', text: 'Plan the wombatlayoffs', ownerId })

    roomCode = (await look(board, world.cookies.organizer)).me?.code ?? ''
    expect(roomCode).toHaveLength(10)
    await moderate({ type: 'propose', title: 'Join us', details: `${site.base}${paths.board(event.slug)}#${roomCode}` })
    await settled(site)

    addresses = new Set([
      ...placesIn({ ...live, noted: event }),
      ...['/search?q=wombat', '/api/search?q=wombat', `/api/boards/${event.id}/similar?q=wombat`],
      ...['md', 'csv', 'json'].map((format) => `/api/boards/${event.id}/export?format=${format}`),
      `${paths.wallScreen(event.slug)}?room=1`,
    ])
  })

  afterAll(() => site.client.query('DELETE FROM "Event" WHERE id = $1', [live.event.id]))

  test.each(['visitor', 'guest', 'member'] as const)('gives neither them nor the room’s link to: %s', async (role) => {
    const sent = await sentTo(role)

    expect(sent.filter(({ outcome }) => outcome === '500').map(({ address }) => address)).toEqual([])
    expect(telling(sent, note)).toEqual([])
    expect(telling(sent, roomCode)).toEqual([])
  })

  test('gives both to an onlooker who opens the room’s link, but the link never on the big screen’s page', async () => {
    await post(board, live.cookies.guest, 'participants', { name: 'x', again: true, code: roomCode })
    const sent = await sentTo('guest')

    const own = [paths.board(live.event.slug), `/api/boards/${live.event.id}`, 'stream']
    expect(telling(sent, note)).toEqual(expect.arrayContaining(own))
    expect(telling(sent, roomCode).toSorted()).toEqual([...own, paths.tableCards(live.event.slug)].toSorted())
  })

  test('keeps both from an onlooker after closing', async () => {
    await moderate({ type: 'set-phase', phase: 'closed' })
    await settled(site)
    const sent = await sentTo('member')

    expect(telling(sent, note)).toEqual([])
    expect(telling(sent, roomCode)).toEqual([])
  })
})

test('names the erased owner of an action nowhere, not even to organizers', async () => {
  const event = await meeting(site, { startsAt: hours(-0.5), endsAt: hours(0.5) })
  const next = await meeting(site, { startsAt: hours(2), endsAt: hours(3) })
  onTestFinished(async () => void (await site.client.query('DELETE FROM "Event" WHERE id = $1', [event.id])))
  const board = `${site.base}/api/boards/${event.id}`
  const notesUrl = `${site.base}/api/organize/events/${event.id}/notes`
  const { organizer } = world.cookies

  const personId = randomUUID()
  const email = `${personId}@example.org`
  await insert(site, 'Person', { id: personId, email, name: 'Ottoline Quill' })
  const owner = await signedIn(site, personId)
  const topicId = await post(board, owner, 'commands', { type: 'propose', title: 'Runbooks' })
  const action = { type: 'add-line', topicId, kind: 'action', text: 'Write the numbatdoc' }
  await post(board, owner, 'commands', { ...action, ownerId: (await look(board, owner)).me?.id })
  await post(board, organizer, 'commands', { type: 'set-phase', phase: 'discussing' })
  await post(board, organizer, 'commands', { type: 'start-topic', topicId })

  await ask(notesUrl, organizer, { action: 'close-board' })
  const { notes } = await (await fetch(notesUrl, { headers: { cookie: organizer } })).json()
  await ask(notesUrl, organizer, { action: 'publish', markdown: notes.markdown, revision: notes.revision })

  const addresses = new Set([
    ...placesIn({ ...world, event, noted: event }, { ...world, event: next, noted: event }),
    ...['/search?q=numbatdoc', '/api/search?q=numbatdoc'],
  ])
  const sentToOrganizer = async (among: Iterable<string>) => {
    await settled(site)
    await site.client.query('DELETE FROM "RateLimit"')
    return answersFrom(site, world, 'organizer', among)
  }
  const places = [paths.notes(event.slug), '/api/search?q=numbatdoc', '/organize', paths.board(next.slug)]
  expect([...addresses]).toEqual(expect.arrayContaining(places))
  expect(telling(await sentToOrganizer(places), 'Ottoline')).toEqual(places)

  const erase = actionIds().get('organize/people/[id]/erase/actions.ts forget') ?? ''
  expect(await act(site.base + paths.organizeErase(personId), erase, organizer, { personId, email }, false)).toBe(
    'done',
  )

  const sent = await sentToOrganizer(addresses)
  expect(telling(sent, 'Ottoline')).toEqual([])
  expect(telling(sent, 'Write the numbatdoc')).toEqual(expect.arrayContaining([paths.notes(event.slug), '/organize']))
})

describe('notes that are shared by link', () => {
  let shared: SecretDraft
  let addresses: Set<string>
  let link: string

  const secret = /quokkashared|[?&]key=[\da-f]{8}-/

  beforeAll(async () => {
    shared = await aMeetingWithSharedNotes(site, world)
    const next = await meeting(site, { startsAt: hours(2), endsAt: hours(3) })
    await insert(site, 'EventModerator', { eventId: next.id, personId: world.moderatorId })
    await settled(site)

    const [editor] = await answersFrom(site, world, 'organizer', [paths.organizeNotes(shared.id)])
    link = /\/notes\/[\w-]+\?key=[\w.-]+/.exec(editor?.text ?? '')?.[0] ?? 'missing'

    const worlds = [{ event: next }, { event: shared, noted: shared, past: shared }]
    const { rows } = await site.client.query('SELECT id, slug FROM "NotesTopic" WHERE "eventId" = $1', [shared.id])
    addresses = new Set([
      ...placesIn(...worlds.map((change) => ({ ...world, ...change }))),
      ...[searchWord, `kind:topic+${searchWord}`].flatMap((query) => [`/search?q=${query}`, `/api/search?q=${query}`]),
      ...[`/api/boards/${next.id}/similar?q=${searchWord}`, `/api/topics/${rows[0].id}`],
    ])
  })

  afterAll(() => site.client.query('DELETE FROM "Event" WHERE id = $1', [shared.id]))

  // The moderator runs the next event here, not this one, and so stands for the moderator of another event.
  test.each(outsiders)('are in no page, feed or API answer for: %s', async (role) => {
    expect(telling(await answersToOutsider(role, addresses), secret)).toEqual([])
  })

  test('are shown to organizers at the same addresses', async () => {
    const places = [paths.notes(shared.slug), `/api/search?q=${searchWord}`]

    expect([...addresses]).toEqual(expect.arrayContaining(places))
    expect(telling(await answersFrom(site, world, 'organizer', places), secret)).toEqual(places)
  })

  test('show their editors the page in Organize, but only organizers its link, choice and recipients', async () => {
    const [review, editor] = [paths.organizeNotes(shared.id), paths.organizeNotesEditor(shared.id)]
    const ofShared = [/[?&]key=[\da-f]{8}-/, /name="emailsSubscribers"/, /No one gets an email\.</]
    const ofDraft = [/name="intent" value="share"/, /name="emailsSubscribers"/, /No one gets an email\.</]
    const role = { eventId: shared.id, personId: world.moderatorId }
    const consent = { source: 'import', askedAt: new Date(), confirmedAt: new Date() }
    await insert(site, 'Subscription', { id: randomUUID(), email: 'reader@example.org', ...consent })

    const expectOnlyOrganizersGet = async (patterns: RegExp[]) => {
      const toOrganizer = await answersFrom(site, world, 'organizer', [review])
      for (const pattern of patterns) expect(telling(toOrganizer, pattern), String(pattern)).toEqual([review])

      for (const [table, row] of [
        ['EventModerator', role],
        ['EventRole', { ...role, role: 'note-taker', accepted: true }],
      ] as const) {
        await insert(site, table, row)
        const sent = await answersFrom(site, world, 'moderator', [review, editor])
        await site.client.query(`DELETE FROM "${table}" WHERE "eventId" = $1`, [shared.id])

        expect(telling(sent, /quokkashared/), table).toEqual([review, editor])
        for (const pattern of patterns) expect(telling(sent, pattern), `${table} ${pattern}`).toEqual([])
      }
    }

    await expectOnlyOrganizersGet(ofShared)

    const setSharedAt = (at: Date | null) =>
      site.client.query('UPDATE "Notes" SET "sharedAt" = $2 WHERE "eventId" = $1', [shared.id, at])
    const { rows } = await site.client.query('SELECT "sharedAt" FROM "Notes" WHERE "eventId" = $1', [shared.id])
    await setSharedAt(null)
    await expectOnlyOrganizersGet(ofDraft).finally(() => setSharedAt(rows[0].sharedAt))
  })

  test('open with their key, on a page that is not indexed or cached, previews as the site, and sends other sites no referrer', async () => {
    const page = await fetch(site.base + link)
    const html = await page.text()

    for (const word of shared.words.values()) expect(html).toContain(word)
    expect(html.match(/<(?:meta|link|title)\b[^>]*>[^<]*/g)?.join()).not.toMatch(/quokka|key=|canonical|og:url/)
    const plainPage = await (await fetch(`${site.base}/sign-in`)).text()
    const tagOf = (text: string, name: string) => new RegExp(`"og:${name}" content="([^"]+)"`).exec(text)?.[1]
    expect(['title', 'description', 'image'].map((name) => tagOf(html, name))).toEqual(
      ['site_name', 'description', 'image'].map((name) => tagOf(plainPage, name) ?? 'missing'),
    )
    expect(html).toContain('<meta name="robots" content="noindex"')
    expect(Object.fromEntries(page.headers)).toMatchObject({
      'cache-control': expect.stringContaining('no-store'),
      'referrer-policy': 'same-origin',
      'x-robots-tag': 'noindex',
    })
  })

  test('say that a wrong key doesn’t work, and give the right one nothing at other addresses', async () => {
    const { pathname, search } = new URL(link, site.base)
    const { rows } = await site.client.query('SELECT slug FROM "NotesTopic" WHERE "eventId" = $1', [shared.id])
    const elsewhere = [paths.topic(shared.slug, rows[0].slug), paths.notesPicture(shared.slug), `/api${pathname}`]

    const tried = [pathname, `${link.slice(0, -9)}AAAAAAAAA`, ...elsewhere.map((address) => address + search)]
    const sent = await answersFrom(site, world, 'visitor', tried)

    expect(sent.map(({ outcome }) => outcome)).toEqual(['404', '404', '404', '404', 'no-notes'])
    expect(telling(sent, /This link doesn’t work\. Ask an organizer for a new one\./)).toEqual([tried[1]])
    // A page repeats its own address, and the topic's is made of its title.
    const withoutAddress = sent.map((answer) => ({ ...answer, text: answer.text.replaceAll(rows[0].slug, '') }))
    expect(telling(withoutAddress, /quokkashared/)).toEqual([])
  })

  test('are a draft in the private part of an export, without their key', async () => {
    const answer = await fetch(`${site.base}/api/organize/export`, { headers: { cookie: world.cookies.organizer } })
    const files = Object.entries(unzipSync(new Uint8Array(await answer.arrayBuffer())))
    const all = files.map(([address, bytes]) => ({ address, outcome: '200', text: strFromU8(bytes) }))

    const told = telling(all, /quokkashared/)
    expect(told).not.toEqual([])
    expect(told.filter((path) => !path.startsWith('private/'))).toEqual([])
    expect(telling(all, /sharedAt|[?&]key=/)).toEqual([])
  })
})

describe('a draft, with its board and its published notes', () => {
  let drafts: SecretDraft[]
  let addresses: Set<string>

  /** Each secret word that these answers tell, with the address. */
  const toldWords = (sent: readonly Answer[]) =>
    drafts.flatMap(({ words }) =>
      [...words.values()].flatMap((word) => telling(sent, word).map((address) => `${word} at ${address}`)),
    )

  beforeAll(async () => {
    drafts = [await anUpcomingDraft(site, world), await aPastDraft(site, world)]
    // The pages of the event after them would show their topics, takeaways and action items.
    const next = await meeting(site, { startsAt: hours(2), endsAt: hours(3) })
    await insert(site, 'EventModerator', { eventId: next.id, personId: world.moderatorId })
    await settled(site)

    const worlds = [{ event: next }, ...drafts.map((draft) => ({ event: draft, noted: draft, draft }))]
    const queries = [searchWord, `kind:topic+${searchWord}`, `after:${new Date().getFullYear() - 1}`]
    addresses = new Set([
      ...placesIn(...worlds.map((change) => ({ ...world, ...change }))),
      ...queries.flatMap((query) => [`/search?q=${query}`, `/api/search?q=${query}`]),
      ...[next, ...drafts].map(({ id }) => `/api/boards/${id}/similar?q=${searchWord}`),
      '/api/events?limit=1000',
    ])
  })

  afterAll(() => site.client.query('DELETE FROM "Event" WHERE title LIKE $1', [`${searchWord} %`]))

  // The moderator runs the drafts, and so can't stand for the moderator of another event.
  test.each<Role>([...outsiders, 'elsewhere'])('is in no page, feed or API answer for: %s', async (role) => {
    // A person's own data names the events that they were asked to moderate.
    const ownData = drafts.flatMap(({ words }) =>
      ['slug', 'title'].map((field) => `${words.get(field)} at /api/own-data`),
    )

    const sent = await answersToOutsider(role, addresses)
    expect(toldWords(sent).sort()).toEqual(role === 'moderator' ? ownData.sort() : [])
  })

  test('is only in the private part of an export', async () => {
    const answer = await fetch(`${site.base}/api/organize/export`, { headers: { cookie: world.cookies.organizer } })
    const files = Object.entries(unzipSync(new Uint8Array(await answer.arrayBuffer())))
    const partOf = (folder: string): Answer[] =>
      files
        .filter(([path]) => path.startsWith(folder))
        .map(([path, bytes]) => ({ address: folder, outcome: '200', text: `${path} ${strFromU8(bytes)}` }))

    expect(partOf('public/').length).toBeGreaterThan(10)
    expect(toldWords(partOf('public/'))).toEqual([])
    for (const { words } of drafts)
      for (const field of ['title', 'summary', 'topic', 'note'])
        expect(telling(partOf('private/'), words.get(field) ?? field), field).not.toEqual([])
  })

  test('is shown to organizers at the same addresses', async () => {
    for (const { id, slug, words } of drafts) {
      const tried = [paths.event(slug), `/api/search?q=${searchWord}`, `/api/boards/${id}`, paths.notes(slug)]
      expect([...addresses]).toEqual(expect.arrayContaining(tried))

      const sent = await answersFrom(site, world, 'organizer', tried)
      const places = (field: string) => telling(sent, words.get(field) ?? field)
      expect(places('title')).toEqual(expect.arrayContaining([paths.event(slug), `/api/search?q=${searchWord}`]))
      expect(places('note')).toContain(`/api/boards/${id}`)
      if (words.has('notes')) expect(places('notes')).toContain(paths.notes(slug))
    }
  })

  test('is in the lists and feeds once it is published', async () => {
    await site.client.query(`UPDATE "Event" SET status = 'published' WHERE id = ANY($1)`, [drafts.map(({ id }) => id)])
    await settled(site)

    const lists = ['/', '/events', '/notes', '/embed', '/api/notes', '/api/topics', '/api/events?limit=1000']
    const feeds = ['/feed.xml', '/feed.json', '/calendar.ics', '/sitemap.xml']
    const sent = await answersFrom(site, world, 'visitor', [...lists, ...feeds])

    expect(sent.filter((answer) => !addresses.has(answer.address) || toldWords([answer]).length === 0)).toEqual([])
  })
})
