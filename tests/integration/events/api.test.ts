import type { ServerResponse } from 'node:http'
import sharp from 'sharp'
import { beforeEach, describe, expect, it } from 'vitest'
import type { EditableEvent } from '#domains/events/edit/view'
import { queueMessageMails } from '#domains/events/messages/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { createSeries } from '#domains/events/series/commands'
import { maxPictureBytes } from '#domains/site/pictures/rules'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { newAccessToken } from '#lib/auth/access-token'
import type { Member } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import type { Handler } from '#lib/http/handler/api-operation'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'
import { deliver, jobs, mailbox, outbox } from '#tests/integration/support/mails'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { aMember, anEvent, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import * as ownRoles from '../../../app/api/events/[slug]/roles/route.ts'
import * as announcement from '../../../app/api/organize/events/[eventId]/announcement/route.ts'
import * as cover from '../../../app/api/organize/events/[eventId]/cover/route.ts'
import * as message from '../../../app/api/organize/events/[eventId]/messages/[messageId]/route.ts'
import * as messages from '../../../app/api/organize/events/[eventId]/messages/route.ts'
import * as notes from '../../../app/api/organize/events/[eventId]/notes/route.ts'
import * as place from '../../../app/api/organize/events/[eventId]/place/route.ts'
import * as reminders from '../../../app/api/organize/events/[eventId]/reminders/route.ts'
import * as roles from '../../../app/api/organize/events/[eventId]/roles/route.ts'
import * as written from '../../../app/api/organize/events/[eventId]/route.ts'
import * as status from '../../../app/api/organize/events/[eventId]/status/route.ts'
import * as events from '../../../app/api/organize/events/route.ts'
import * as importing from '../../../app/api/organize/import/route.ts'
import * as oneSeries from '../../../app/api/series/[seriesId]/route.ts'
import * as seriesStatus from '../../../app/api/series/[seriesId]/status/route.ts'
import * as series from '../../../app/api/series/route.ts'

// Programs call these with an access token, except for members' own roles.

let olga: Member
let byToken: Record<string, string>

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
  const { token, hash } = newAccessToken()
  byToken = { authorization: `Bearer ${token}` }
  await db().accessToken.create({ data: { id: newId(), personId: olga.id, name: 'Planner', hash } })
})

/** The answer of a route: its body, or the code of a refusal. A body makes it a POST. */
async function ask(
  route: Handler,
  params: Record<string, string>,
  body?: object,
  caller: Record<string, string> = byToken,
): Promise<unknown> {
  const headers = { ...caller, 'content-type': 'application/json' }
  const sent = body && { method: 'POST', body: JSON.stringify(body) }
  const request = new Request('http://127.0.0.1:3000/api', { headers, ...sent })
  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  const answer = await withRequestContext(context, () => route(request, { params: Promise.resolve(params) }))
  const said = await answer.json()
  return answer.ok ? said : said.code
}

it('announces an event to subscribers, once', async () => {
  const at = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.create({ data: { id: newId(), email: 'sue@example.org', ...at } })
  const [event, draft] = [await anEvent({ title: 'Tea' }), await anEvent({ status: 'draft' })]
  const email = { subject: expect.stringContaining('Tea'), text: expect.any(String), html: expect.any(String) }
  expect(await ask(announcement.GET, { eventId: event.id })).toEqual({
    state: 'open',
    recipients: 1,
    email,
    topics: '',
  })
  for (const _twice of [1, 2])
    expect(await ask(announcement.POST, { eventId: event.id }, { action: 'send' })).toBeNull()
  expect((await jobs()).filter((task) => task === 'announce-event')).toHaveLength(1)
  expect(await ask(announcement.GET, { eventId: event.id })).toMatchObject({ state: 'sent', finished: false })
  expect(await ask(announcement.GET, { eventId: draft.id })).toMatchObject({ state: 'closed' })
  expect(await ask(announcement.POST, { eventId: draft.id }, { action: 'send' })).toBe('not-published')
  expect(await ask(announcement.POST, { eventId: newId() }, { action: 'send' })).toBe('no-such-event')
})

it.each([
  [{}, 5],
  [{ emailInvited: false }, 0],
])('emails invited people about changes unless asked not to: %o', async (choice, emails) => {
  await db().person.update({ where: { id: olga.id }, data: { email: 'planner@example.org' } })
  const { id: seriesId, first: eventId } = await threeEvents()
  await db().invitation.create({ data: { eventId, email: (await aSubscriber('sue')).email } })
  const [all, one] = [{ seriesId }, { eventId }]
  const steps = [
    async () => ask(oneSeries.POST, all, { ...Object(await ask(oneSeries.GET, all)), startTime: '17:00', ...choice }),
    async () => ask(written.POST, one, { ...Object(await ask(written.GET, one)), date: '2099-01-02', ...choice }),
    () => ask(status.POST, one, { action: 'cancel', reason: 'Snow.', ...choice }),
    () => ask(status.POST, one, { action: 'restore', ...choice }),
    () => ask(seriesStatus.POST, all, { action: 'end', reason: 'Snow.', ...choice }),
  ]
  for (const step of steps) expect(await step()).toBeNull()
  expect(await outbox('invitation-changed')).toHaveLength(emails)
})

it('cancels nothing if the choice to keep silent is misspelled', async () => {
  await db().person.update({ where: { id: olga.id }, data: { email: 'planner@example.org' } })
  const { id: seriesId, first: eventId } = await threeEvents()
  const silent = { reason: 'Snow.', emailinvited: false }

  expect(await ask(status.POST, { eventId }, { action: 'cancel', ...silent })).toBe('invalid')
  expect(await ask(status.POST, { eventId }, { action: 'restore', emailguests: false })).toBe('invalid')
  for (const action of ['end', 'take-break'])
    expect(await ask(seriesStatus.POST, { seriesId }, { action, ...silent })).toBe('invalid')

  expect(await db().event.count({ where: { seriesId, status: 'published' } })).toBe(3)
})

it('imports no guest if `dryRun` is misspelled', async () => {
  const { id: eventId } = await anEvent()
  const list = { eventId, text: 'ana@example.org', consent: 'agreed', source: 'Our form' }

  expect(await ask(importing.POST, {}, { ...list, dryrun: true })).toBe('invalid')
  expect(await db().rsvp.count()).toBe(0)
})

it('writes, tries out, schedules, stops and sends a message, and says who got it', async () => {
  const [event, other, ana] = [await anEvent(), await anEvent(), await aMember('Ana')]
  valued(await rsvpAsMember(ana, event.id))
  const which = { eventId: event.id, messageId: newId() }
  const text = { subject: 'Bring a mug', markdown: 'There’s **no** dishwasher.', going: true }
  expect(await ask(message.GET, which)).toBe('no-such-message')
  expect(await ask(message.POST, which, { action: 'try', ...text })).toBeNull()
  await deliver()
  expect((await mailbox(olga.email))[0]).toMatchObject({ subject: expect.stringContaining('Bring a mug') })
  expect(await ask(message.POST, which, { action: 'save', ...text })).toBeNull()
  expect(await ask(message.POST, which, { action: 'save', ...text })).toBe('edited-meanwhile')

  const later = { date: '2099-01-07', time: '09:00' }
  expect(await ask(message.POST, which, { action: 'send', revision: 1, ...text, ...later })).toBeNull()
  expect(await ask(message.GET, which)).toMatchObject({ state: 'scheduled', revision: 2, ...text, ...later })
  expect(await ask(message.POST, { ...which, eventId: other.id }, { action: 'stop' })).toBe('no-such-message')
  expect(await ask(message.POST, which, { action: 'stop' })).toBeNull()
  expect(await ask(message.GET, which)).toMatchObject({
    state: 'draft',
    revision: 3,
    waitlist: false,
    email: { html: expect.stringContaining('<strong>no</strong>') },
    outcome: null,
  })

  const now = { action: 'send', revision: 3, ...text }
  expect(await ask(message.POST, which, { ...now, going: false })).toBe('no-audience')
  for (const _twice of [1, 2]) expect(await ask(message.POST, which, now)).toBeNull()
  await queueMessageMails(which.messageId)
  await deliver()
  const recipients = [{ email: ana.email, state: 'sent', error: null }]
  const outcome = { sent: 1, waiting: 0, failed: 0, dropped: 0, recipients, page: 1, pages: 1 }
  expect(await ask(message.GET, which)).toMatchObject({ state: 'sent', outcome })
  expect(await ask(message.POST, which, { action: 'stop' })).toBe('message-sent')
  expect(await ask(messages.GET, { eventId: event.id })).toEqual({
    messages: [{ id: which.messageId, subject: text.subject, state: 'sent', at: expect.any(String), mailed: 1 }],
    recipients: { going: 1, waitlist: 0, last: 0, subscribers: 0, unanswered: 0 },
    tags: [],
  })
})

describe('a scheduled message', () => {
  const inRoom = { mode: 'in-person', place: 'Main Stret 12' }

  async function schedule(eventId: string) {
    const text = { subject: 'Bring a mug', markdown: 'We have no cups.', going: true }
    const later = { date: '2099-01-07', time: '09:00' }
    const id = newId()
    expect(await ask(message.POST, { eventId, messageId: id }, { action: 'send', ...text, ...later })).toBeNull()
    return { id, eventId, subject: text.subject }
  }

  async function aSeriesWithGuest() {
    const { id: seriesId } = valued(await createSeries(olga, seriesInput({ ...inRoom, ahead: '1' })))
    const { id: eventId } = await db().event.findFirstOrThrow({ where: { seriesId } })
    valued(await rsvpAsMember(await aMember('Ana'), eventId))

    const replace = async (route: typeof written | typeof oneSeries, change: object) => {
      const read = (await ask(route.GET, { seriesId, eventId })) as object
      return ask(route.POST, { seriesId, eventId }, { ...read, ...change })
    }
    const edits = {
      patch: (change: object) => ask(written.PATCH, { eventId }, change),
      replacement: (change: object) => replace(written, change),
      'series edit': (change: object) => replace(oneSeries, change),
    }
    return { eventId, edits }
  }

  const countScheduled = () => db().guestMessage.count({ where: { sendAt: { not: null } } })

  describe.each(['patch', 'replacement', 'series edit'] as const)('after a %s', (how) => {
    it.each([
      ['stays', { place: 'Main Street 12' }, { samePlace: true }],
      ['stays', { capacity: 5 }, {}],
      ['stops', { place: '9 Elm Road' }, {}],
      ['stops', { mode: 'hybrid' }, {}],
      ['stops', { startTime: '17:00' }, {}],
    ])('%s for %j %j', async (outcome, change, choices) => {
      const { eventId, edits } = await aSeriesWithGuest()
      const scheduled = await schedule(eventId)

      const answer = await edits[how]({ ...change, ...choices })

      expect(Object(answer).stoppedMessages).toEqual(outcome === 'stays' ? undefined : [scheduled])
      expect(await ask(written.GET, { eventId })).toMatchObject(change)
      expect(await countScheduled()).toBe(outcome === 'stays' ? 1 : 0)
    })
  })

  it('stops when a restored event gets the new place of its series', async () => {
    const { eventId, edits } = await aSeriesWithGuest()
    expect(await ask(status.POST, { eventId }, { action: 'cancel', reason: 'The room is closed.' })).toBeNull()
    await edits['series edit']({ place: '9 Elm Road' })
    const scheduled = await schedule(eventId)

    expect(await ask(status.POST, { eventId }, { action: 'restore' })).toEqual({ stoppedMessages: [scheduled] })

    expect(await ask(written.GET, { eventId })).toMatchObject({ place: '9 Elm Road' })
    expect(await countScheduled()).toBe(0)
  })
})

it('switches the automatic emails of one event', async () => {
  const event = await anEvent()
  const isOn = async () => {
    const said = (await ask(reminders.GET, { eventId: event.id })) as { reminders: { reminder: string; on: boolean }[] }
    return Object.fromEntries(said.reminders.map(({ reminder, on }) => [reminder, on]))
  }
  expect(await isOn()).toEqual({ week: true, day: true, hour: true, thanks: true })
  for (const reminder of ['week', 'thanks'])
    expect(await ask(reminders.POST, { eventId: event.id }, { reminder, to: 'off' })).toBeNull()
  expect(await isOn()).toEqual({ week: false, day: true, hour: true, thanks: false })
  expect(await ask(reminders.POST, { eventId: newId() }, { reminder: 'day', to: 'on' })).toBe('no-such-event')
})

const dot = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='

it('saves how to get into the place, and keeps its photo until it is removed', async () => {
  const where = 'Room 5, 12 Main Street'
  const [event, online] = [await anEvent({ mode: 'in-person', place: where }), await anEvent()]
  const which = { eventId: event.id }
  const known = { directions: 'The blue door.', doorCode: '4711#' }
  expect(await ask(place.GET, which)).toEqual({
    place: where,
    directions: '',
    doorCode: null,
    photo: null,
    revision: 0,
  })
  expect(await ask(place.POST, which, { ...known, picture: dot })).toBe('invalid')
  expect(await ask(place.POST, which, { ...known, picture: dot, alt: 'A blue door' })).toBeNull()
  expect(await ask(place.POST, which, { doorCode: '0815' })).toBeNull()
  const photo = { url: expect.any(String), alt: 'A blue door', width: 1, height: 1 }
  expect(await ask(place.GET, which)).toEqual({ place: where, ...known, doorCode: '0815', photo, revision: 2 })
  expect(await ask(place.POST, which, { ...known, removePhoto: true })).toBeNull()
  expect(await ask(place.GET, which)).toMatchObject({ ...known, photo: null })
  expect(await ask(place.POST, which, { directions: '' })).toBeNull()
  expect(await ask(place.GET, which)).toMatchObject({ ...known, directions: '' })
  expect(await ask(place.POST, which, { doorCode: null })).toBeNull()
  expect(await ask(place.GET, which)).toMatchObject({ doorCode: null })
  expect(await ask(place.POST, { eventId: online.id }, known)).toBe('no-place')
  expect(await ask(place.POST, which, { picture: 'AAAA', alt: 'Nothing' })).toBe('not-a-picture')
})

it('copies an event with its cover picture, also into a series', async () => {
  const event = await anEvent({ date: '2099-07-09' })
  expect(await ask(cover.POST, { eventId: event.id }, { action: 'save', picture: dot, alt: 'A table' })).toBeNull()
  const read = (await ask(written.GET, { eventId: event.id })) as EditableEvent
  const copy = (await ask(events.POST, {}, { ...read, copyOf: event.id, date: '2099-08-13' })) as { id: string }
  const { slug, status, date, links, ...fields } = read
  const again = { ...fields, copyOf: event.id }
  const monthly = { repeat: 'second', weekday: 'TH', from: '2099-09-01', ahead: 1, publishes: false }
  const { id: seriesId } = (await ask(series.POST, {}, { ...again, ...monthly })) as { id: string }
  const copies = await db().event.findMany({ where: { OR: [{ id: copy.id }, { seriesId }] } })
  expect(copies.map(({ title, coverAlt }) => [title, coverAlt])).toEqual(Array(2).fill([event.title, 'A table']))
})

it('withdraws the invitation of a moderator', async () => {
  const [event, email] = [await anEvent(), 'new@example.org']
  const which = { eventId: event.id }
  expect(await ask(roles.POST, which, { action: 'assign', email, role: 'moderator' })).toBeNull()
  expect(await ask(roles.GET, which)).toMatchObject({ invited: [email] })
  for (const _twice of [1, 2]) expect(await ask(roles.POST, which, { action: 'uninvite', email })).toBeNull()
  expect(await ask(roles.GET, which)).toMatchObject({ invited: [] })
})

it('begins, saves, publishes and unpublishes the notes', async () => {
  const past = await anEvent({ startsAt: new Date('2026-01-01T10:00Z'), endsAt: new Date('2026-01-01T11:00Z') })
  const which = { eventId: past.id }
  const text = { revision: 0, markdown: '## Clock skew\n\nIt depends.' }
  expect(await ask(notes.GET, which)).toEqual({ notes: null, hiddenWords: [] })
  expect(await ask(notes.POST, which, { action: 'save', ...text })).toBe('no-notes')
  expect(await ask(notes.POST, which, { action: 'begin' })).toBeNull()
  expect(await ask(notes.POST, which, { action: 'publish', ...text })).toBeNull()
  expect(await ask(notes.GET, which)).toMatchObject({ notes: { ...text, status: 'published', revision: 1 } })
  expect(await ask(notes.POST, which, { action: 'save', ...text })).toBe('edited-meanwhile')
  expect(await ask(notes.POST, which, { action: 'unpublish' })).toBeNull()
  expect(await ask(notes.POST, which, { action: 'unpublish' })).toBe('not-published')
})

it('edits one topic of published notes, and emails no one', async () => {
  const past = await anEvent({ startsAt: new Date('2026-01-01T10:00Z'), endsAt: new Date('2026-01-01T11:00Z') })
  const which = { eventId: past.id }
  await ask(notes.POST, which, { action: 'begin' })
  await ask(notes.POST, which, { action: 'publish', revision: 0, markdown: '## Tea\n\n## Cake' })
  await db().$executeRaw`DELETE FROM graphile_worker._private_jobs`
  const read = (await ask(notes.GET, which)) as { notes: { visibility: string; topics: Record<string, string>[] } }
  const [tea] = read.notes.topics
  const place = { topicId: tea?.id, seen: read.notes.visibility }
  const edit = { action: 'save-topic', ...place, base: tea?.markdown, markdown: '## Tea\n\nGreen.' }

  expect(await ask(notes.POST, which, { ...edit, seen: 'draft' })).toBe('edited-meanwhile')
  expect(await ask(notes.POST, which, edit)).toBeNull()
  expect(await ask(notes.POST, which, { ...edit, markdown: '## Tea\n\nBlack.' })).toBe('edited-meanwhile')
  expect(await ask(notes.POST, which, { action: 'add-takeaway', ...place, takeaway: 'Brew' })).toBeNull()

  const markdown = '## Tea\n\nGreen.\n\n### Takeaways\n\n- Brew\n\n## Cake'
  expect(await ask(notes.GET, which)).toMatchObject({ notes: { markdown } })
  expect(await db().$queryRaw`SELECT 1 FROM graphile_worker.jobs WHERE "task_identifier" = 'thank-guests'`).toEqual([])
})

it('closes the board that the notes wait for', async () => {
  const past = await anEvent({ startsAt: new Date('2026-01-01T10:00Z'), endsAt: new Date('2026-01-01T11:00Z') })
  const which = { eventId: past.id }
  await createBoardIfMissing(db(), past.id, true)
  await db().board.update({ where: { id: past.id }, data: { stage: 'running', phase: 'discussing' } })

  expect(await ask(notes.POST, which, { action: 'begin' })).toBe('board-running')
  expect(await ask(notes.POST, which, { action: 'close-board' })).toBeNull()
  expect(await ask(notes.GET, which)).toMatchObject({ notes: { status: 'draft' } })
})

it('lets the emails with published notes wait ten minutes, until send-now', async () => {
  const past = await anEvent({ startsAt: new Date('2026-01-01T10:00Z'), endsAt: new Date('2026-01-01T11:00Z') })
  const which = { eventId: past.id }
  await ask(notes.POST, which, { action: 'begin' })
  expect(await ask(notes.POST, which, { action: 'send-now' })).toBe('not-published')
  await ask(notes.POST, which, { action: 'publish', revision: 0, markdown: 'Words.' })
  const { emailsWaitUntil, publishedAt } = await db().notes.findFirstOrThrow()
  expect(Number(emailsWaitUntil) - Number(publishedAt)).toBe(10 * 60_000)

  expect(await ask(notes.POST, which, { action: 'send-now' })).toBeNull()

  expect(await db().notes.findFirst()).toMatchObject({ emailsWaitUntil: null })
})

it.each([
  [{}, true],
  [{ board: { chathamHouse: true } }, true],
  [{ board: { notesHidden: false } }, false],
])('makes the board’s own notes private on publishing, as the review does: %j', async (choice, notesHidden) => {
  const { eventId } = await aClosedMeeting()
  await db().event.update({ where: { id: eventId }, data: { notesHidden: false } })
  const publish = (revision: number, more: object) =>
    ask(notes.POST, { eventId }, { action: 'publish', revision, markdown: 'Reviewed.', ...more })
  await ask(notes.POST, { eventId }, { action: 'begin' })

  expect(await publish(0, choice)).toBeNull()
  expect(await publish(1, {}), 'a correction').toBeNull()

  expect(await db().event.findUnique({ where: { id: eventId } })).toMatchObject({ notesHidden })
})

it('saves notes of the greatest length in any script', async () => {
  const past = await anEvent({ startsAt: new Date('2026-01-01T10:00Z'), endsAt: new Date('2026-01-01T11:00Z') })
  const which = { eventId: past.id }
  const markdown = '𠮷'.repeat(40_000)
  await ask(notes.POST, which, { action: 'begin' })

  expect(await ask(notes.POST, which, { action: 'save', revision: 0, markdown })).toBeNull()
  expect(await ask(notes.GET, which)).toMatchObject({ notes: { markdown } })
})

it('takes a cover of 25 MB, and reads so much only from an organizer', async () => {
  const which = { eventId: (await anEvent()).id }
  const png = await sharp({ create: { width: 8, height: 8, channels: 3, background: 'red' } })
    .png()
    .toBuffer()
  const saveCover = (bytes: number, caller = byToken) =>
    ask(
      cover.POST,
      which,
      { action: 'save', alt: 'Red', picture: Buffer.concat([png], bytes).toString('base64') },
      caller,
    )

  expect(await saveCover(maxPictureBytes)).toBeNull()
  expect(await saveCover(maxPictureBytes + 1)).toBe('picture-too-large')
  expect(await saveCover(2 * maxPictureBytes)).toBe('body-too-large')
  expect(await saveCover(2 * maxPictureBytes, {})).toBe('organizers-only')
})

it('lets a member claim a role, be named in it, and give it back', async () => {
  const [event, draft, ana] = [
    await anEvent({ wantedHosts: 1 }),
    await anEvent({ status: 'draft' }),
    await aMember('Ana'),
  ]
  const which = { slug: event.slug }
  const cookie = (await sessionCookie(ana.sessionId)).split(';')[0] ?? ''
  const host = { role: 'host', open: 1, names: [], mine: null }
  const act = (action: object) => ask(ownRoles.POST, which, { role: 'host', ...action }, { cookie })
  expect(await ask(ownRoles.GET, which, undefined, {})).toEqual({ roles: [host] })
  expect(await ask(ownRoles.POST, which, { action: 'claim', role: 'host' }, {})).toBe('sign-in-first')
  // A token is for what organizers do together.
  expect(await ask(ownRoles.POST, which, { action: 'claim', role: 'host' })).toBe('sign-in-first')

  expect(await act({ action: 'claim' })).toBeNull()
  expect(await act({ action: 'name', named: true })).toBeNull()
  const held = { ...host, open: 0, names: ['Ana'] }
  expect(await ask(ownRoles.GET, which, undefined, {})).toEqual({ roles: [held] })
  // An organizer accepts hosts, who see the guest list.
  const mine = { agreed: true, waits: true }
  expect(await ask(ownRoles.GET, which, undefined, { cookie })).toEqual({ roles: [{ ...held, mine }] })
  for (const _twice of [1, 2]) expect(await act({ action: 'return' })).toBeNull()
  expect(await ask(ownRoles.GET, which, undefined, { cookie })).toEqual({ roles: [host] })
  expect(await act({ action: 'name', named: false })).toBe('no-such-role')
  expect(await act({ action: 'claim', role: 'speaker' })).toBe('role-taken')
  expect(await ask(ownRoles.POST, { slug: draft.slug }, { action: 'claim', role: 'host' }, { cookie })).toBe(
    'no-such-event',
  )
})
