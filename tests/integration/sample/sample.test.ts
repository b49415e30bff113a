import { expect, it } from 'vitest'
import { type Board, newBoard } from '#domains/board/model/state'
import { readBoard } from '#domains/board/store/read'
import { getPublicCalendar } from '#domains/events/calendar/feeds'
import { announceEvent } from '#domains/events/invitations/commands'
import { getEventIcsFile } from '#domains/events/pages/queries'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { getFeed } from '#domains/feeds/queries'
import { getEventRatings } from '#domains/notes/feedback/feedback'
import { getNotes } from '#domains/notes/queries'
import { getPastMeetingsPage } from '#domains/notes/queries-list'
import { signInLocally } from '#domains/people/commands'
import { listStartHere } from '#domains/resources/library/start-here'
import { listEntries } from '#domains/resources/queries'
import { getResources } from '#domains/resources/queries-library'
import { hasNoCommunity } from '#domains/sample/queries'
import { scheduleUpcomingSampleEvents } from '#domains/sample/schedule-upcoming-events'
import { seedEmptySite, seedSample } from '#domains/sample/seed'
import { searchSite } from '#domains/search/queries'
import { getSite, getSiteTexts } from '#domains/site/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { entries } from '#prisma/seed/entries'
import { events } from '#prisma/seed/events'
import { meetings } from '#prisma/seed/meetings'
import { guestNames, newSubscribers, people } from '#prisma/seed/people'
import { resources } from '#prisma/seed/resources'
import { cafe, sampleEventNotice, talkNight } from '#prisma/seed/site'
import { taggedKeys } from '#prisma/seed/tags'
import { topics } from '#prisma/seed/topics'
import { accepted } from '#tests/integration/support/board'
import { openSample } from '#tests/integration/support/filled-sites'
import { deliver, mailbox, outbox } from '#tests/integration/support/mails'
import { replay, withoutWords } from '#tests/support/board/replay'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember } from '#tests/support/community/factories'
import { fingerprint } from '#tests/support/database/dump'

const now = new Date('2026-11-20T12:00:00Z')

/** The events of the sample's series. */
const monthly = () =>
  db().event.findMany({
    where: { seriesId: { not: null } },
    orderBy: { startsAt: 'asc' },
    include: { _count: { select: { rsvps: true } } },
  })

/** The log of a board replays to the same board. */
async function expectReplay(boardId: string, board: Board): Promise<void> {
  const rows = await db().boardCommand.findMany({ where: { boardId }, orderBy: { version: 'asc' } })
  expect(rows.map(({ version }) => version)).toEqual(rows.map((_, at) => at + 1))
  expect(board.version).toBe(rows.length)
  const log = rows.map(({ at, events: logged }) => ({ at: at.getTime(), events: logged as never }))
  const start = newBoard(board.settings, 0)
  expect(withoutWords(replay(board.settings, start.lastAt, log))).toEqual(withoutWords(board))
}

it('loads the community with its events, notes, people and library', async () => {
  expect(await hasNoCommunity()).toBe(true)
  await seedSample()
  expect(await listStartHere(db())).toHaveLength(3)
  expect(await hasNoCommunity()).toBe(false)
  expect((await getSite()).name).toBe('Distributed Systems Coffee Chat')
  expect((await getSiteTexts()).format.tree.children.length).toBeGreaterThan(2)
  expect((await getResources({ limit: 1 })).total).toBe(resources.length)
  expect((await listEntries(visitor)).map(({ kind }) => kind)).toEqual(['article', 'study-notes', 'topic'])
  expect(await db().person.count({ where: { role: 'organizer' } })).toBe(1)
  expect(await db().person.count()).toBe(people.length + guestNames.length)
  expect(await db().tag.groupBy({ by: ['stage'], where: { stage: { not: null }, uses: { gt: 0 } } })).toHaveLength(5)
  expect(accepted(await signInLocally('member', '')).email).toBe('ananya@example.org')
  expect(await db().event.count({ where: { status: 'published', startTime: null } })).toBe(events.length)
  expect((await getPastMeetingsPage(1)).meetings.findLast(({ hasNotes }) => hasNotes)).toMatchObject({
    slug: '2023-04-06-coffee-chat-01',
    topics: expect.arrayContaining([expect.objectContaining({ title: 'Production readiness' })]),
  })

  // The library has tags, so that a search finds what people remember of it.
  const found = async (typed: string) => accepted(await searchSite(visitor, typed)).results.map(({ title }) => title)
  expect(await found('that Raft visualisation')).toEqual(['Raft Consensus Algorithm'])
  expect(await found('tag:raft')).toContain('In Search of an Understandable Consensus Algorithm')
  const known = [...resources.map(({ key }) => key), ...entries.map(({ slug }) => slug)]
  expect(taggedKeys.filter((key) => !known.includes(key))).toEqual([])

  // An event without a time takes the whole day.
  const first = await getNotes(visitor, '2023-04-06-coffee-chat-01')
  expect(first?.event).toMatchObject({
    hasTime: false,
    startsAt: '2023-04-06T07:00:00.000Z',
    endsAt: '2023-04-07T06:59:00.000Z',
  })
})

it('has a made-up past year with closed boards, notes, links, actions and a topic that returns', async () => {
  await openSample(now)
  const where = { slug: { startsWith: 'sample-' } }
  const past = await db().event.findMany({ where, orderBy: { date: 'asc' }, include: { notes: true } })
  expect(past.map(({ date }) => date)).toEqual(
    ['2025-12-11', '2026-01-08', '2026-02-12', '2026-03-12', '2026-04-09', '2026-05-14'].concat([
      '2026-06-11',
      '2026-07-09',
      '2026-08-13',
      '2026-09-10',
      '2026-10-08',
      '2026-11-12',
    ]),
  )
  for (const { id, startsAt, endsAt, notes } of past) {
    const board = (await readBoard(db(), id))?.board
    if (!board) throw new Error('There is no board.')
    expect(board.stage).toBe('closed')
    expect(board.lastAt).toBeGreaterThan(startsAt.getTime() + 55 * 60_000)
    expect(board.lastAt).toBeLessThan(endsAt.getTime())
    await expectReplay(id, board)
    expect(notes).toMatchObject({
      status: 'published',
      markdown: expect.stringMatching(/5 votes, (26|18|15|13) minutes.*- \[x\]/s),
    })
  }
  expect(past.map(({ notes }) => /Actions\n\n- \w/.test(notes?.markdown ?? ''))).toEqual([
    ...Array(10).fill(false),
    true,
    true,
  ])
  const links = meetings.flatMap((meeting) => meeting.topics.flatMap((topic) => topic.links))
  expect(
    await db().mention.count({
      where: { NOT: { key: { startsWith: 'named:' } }, eventId: { not: null }, resourceId: { not: null } },
    }),
  ).toBe(links.length)
  expect(await db().mention.count({ where: { label: 'DDIA' } })).toBeGreaterThan(1)
  expect(await db().notesTopic.count({ where: { title: 'Retry storms' } })).toBe(2)
  expect(await db().topic.count({ where: { carriedTopicId: { not: null } } })).toBe(meetings.length - 1)
  expect(await db().outgoingMail.count()).toBe(0)
})

it('has guests at each made-up event: new and returning ones, most of whom came and rated it', async () => {
  await openSample(now)
  const past = await db().event.findMany({ orderBy: { date: 'asc' }, include: { rsvps: true } })
  expect(past.slice(0, events.length).flatMap(({ rsvps }) => rsvps)).toEqual([])
  const seen = new Set<string>()
  for (const [nth, { id, rsvps }] of past.slice(events.length).entries()) {
    const came = rsvps.filter(({ cameAt }) => cameAt).map(({ personId }) => personId)
    expect(came.length).toBeGreaterThan(rsvps.length * 0.7)
    expect(came.some((person) => seen.has(person))).toBe(nth > 0)
    expect(came.some((person) => !seen.has(person))).toBe(true)
    for (const person of came) seen.add(person)
    expect(new Set(rsvps.map(({ named }) => named)).size).toBe(2)
    expect((await getEventRatings(id))?.count).toBeGreaterThanOrEqual(5)
  }
  expect(await db().rsvp.count({ where: { cameAt: null } })).toBeGreaterThan(meetings.length)
  expect(await db().rsvp.count({ where: { cameAt: null, rating: { not: null } } })).toBe(0)
})

it('says in feeds and calendars that it is a sample, and sends its guests no email', async () => {
  await openSample()
  await scheduleUpcomingSampleEvents()
  const feed = await getFeed()
  expect(feed.name).toBe('Distributed Systems Coffee Chat (sample)')
  const unmarked = feed.items.filter(({ url, text }) => url.includes('/events/') && !text.includes(sampleEventNotice))
  expect(unmarked.map(({ title }) => title.split(' · ')[0]).sort()).toEqual(events.map(({ title }) => title))
  expect(await getPublicCalendar()).toContain('X-WR-CALNAME:Distributed Systems Coffee Chat (sample)')
  const [next] = await monthly()
  const entry = await getEventIcsFile(visitor, next?.slug ?? '')
  expect(entry?.text.replaceAll('\r\n ', '')).toContain(sampleEventNotice)

  const startsAt = new Date(Date.now() + 5 * 86_400_000)
  const endsAt = new Date(startsAt.getTime() + 3_600_000)
  await db().event.update({ where: { id: next?.id ?? '' }, data: { startsAt, endsAt } })
  await sendDueInvitationsAndReminders()
  expect((await outbox()).length).toBeGreaterThan(10)
  await deliver()
  expect((await outbox()).filter(({ droppedAt }) => !droppedAt)).toEqual([])
})

it('numbers its events in order, varies their topics, and has a talk night', async () => {
  await openSample(now)
  await scheduleUpcomingSampleEvents(now)
  const all = await db().event.findMany({ orderBy: { date: 'asc' } })
  expect(all.map(({ title }) => Number(/#(\d+)/.exec(title)?.[1]))).toEqual(all.map((_, at) => at + 1))
  expect(new Set(meetings.map((meeting) => meeting.topics.length))).toEqual(new Set([2, 3, 4, 5]))
  expect(all.at(-2)).toMatchObject({ title: 'Distributed Systems Chat #17: Talk night', with: talkNight.with })
})

it('has invited its guests, and has new subscribers whose invitation arrives', async () => {
  await openSample()
  await scheduleUpcomingSampleEvents()
  expect(await db().announcement.count({ where: { mailed: { gt: 0 } } })).toBe(meetings.length + 1)
  const [next] = await monthly()
  accepted(await announceEvent(await aMember('Olga', 'organizer'), next?.id ?? '', { action: 'send-late' }))
  await runDueJobs()
  for (const { email } of newSubscribers)
    expect(await mailbox(email)).toMatchObject([{ subject: expect.stringContaining('You’re invited') }])
})

it('is idempotent, also in another month', async () => {
  await openSample(now)
  await scheduleUpcomingSampleEvents(now)
  const before = await fingerprint(env().databaseUrl)
  await seedSample(new Date('2027-04-20T12:00:00Z'))
  await scheduleUpcomingSampleEvents(now)
  expect(await fingerprint(env().databaseUrl)).toEqual(before)
})

it('keeps changes by users, and adds what is missing', async () => {
  await openSample()
  await db().site.update({ where: { id: 1 }, data: { name: 'Renamed' } })
  await db().event.updateMany({ where: { slug: '2023-05-10-coffee-chat-02' }, data: { title: 'Ours' } })
  await db().notes.updateMany({ data: { markdown: 'Edited' } })
  await db().resource.deleteMany({ where: { kind: 'book' } })
  await seedSample()
  expect((await getSite()).name).toBe('Renamed')
  expect(await db().event.count({ where: { title: 'Ours' } })).toBe(1)
  expect(await db().notes.findMany({ select: { markdown: true }, distinct: 'markdown' })).toEqual([
    { markdown: 'Edited' },
  ])
  expect((await getResources({ limit: 1 })).total).toBe(resources.length)
})

it('creates one community when two processes load it at once', async () => {
  await Promise.all([1, 2, 3].map(() => seedSample(now)))
  // Early in a month two months could have the next event, so the second process must not add another.
  const early = new Date('2026-12-01T12:00:00Z')
  await Promise.all([1, 2, 3, 4, 5, 6].map(() => scheduleUpcomingSampleEvents(early)))
  expect(await db().event.count()).toBe(events.length + meetings.length + 3)
  expect(await db().notes.count()).toBe(1 + meetings.length)
  expect(await db().topic.count({ where: { board: { stage: 'before' } } })).toBe(topics.length)
})

it('adds three second Thursdays, one in person, and the next with guests and a board that regular commands fill', async () => {
  await openSample(now)
  await scheduleUpcomingSampleEvents(now)
  const meeting = await db().event.findFirstOrThrow({ where: { date: '2026-12-10' } })
  expect(meeting).toMatchObject({
    slug: '2026-12-10-distributed-systems-chat-16',
    title: 'Distributed Systems Chat #16',
    status: 'published',
    startsAt: new Date('2026-12-11T02:00:00Z'),
    endsAt: new Date('2026-12-11T03:00:00Z'),
    capacity: 30,
  })
  expect(await monthly()).toMatchObject([
    { date: '2026-12-10', mode: 'online', _count: { rsvps: 13 } },
    { date: '2027-01-14', mode: 'in-person', place: cafe.place, joinUrl: null, _count: { rsvps: 6 } },
    { date: '2027-02-11', mode: 'online', _count: { rsvps: 3 } },
  ])
  const board = (await readBoard(db(), meeting.id))?.board
  if (!board) throw new Error('There is no board.')
  expect(board).toMatchObject({ stage: 'before', proposing: true, voting: true })
  expect([...board.topics.values()].map(({ title }) => title)).toEqual(topics.map(({ title }) => title))
  await expectReplay(meeting.id, board)
})

it('chooses the month by the time that is left, also over the turn of the year', async () => {
  await openSample(now)
  for (const [at, date] of [
    ['2026-12-10T01:59:59Z', '2026-12-10'], // a day before the meeting
    ['2026-12-10T02:00:01Z', '2027-01-14'], // less than a day before it
    ['2026-12-11T02:00:00Z', '2027-01-14'], // once it has begun
    ['2026-12-31T12:00:00Z', '2027-01-14'],
  ] as const) {
    await scheduleUpcomingSampleEvents(new Date(at))
    expect((await monthly())[0], at).toMatchObject({ date })
    await db().series.deleteMany()
    await db().event.deleteMany({ where: { date: { gte: date } } })
  }
})

it('adds no event if three are planned, and skips a month whose event was canceled', async () => {
  await openSample(now)
  await scheduleUpcomingSampleEvents(now)
  await scheduleUpcomingSampleEvents(now)
  expect(await monthly()).toHaveLength(3)
  await db().event.updateMany({ where: { date: '2026-12-10' }, data: { status: 'cancelled' } })
  await scheduleUpcomingSampleEvents(new Date('2026-12-01T12:00:00Z'))
  expect(await monthly()).toMatchObject([
    { status: 'cancelled' },
    { date: '2027-01-14', status: 'published', _count: { rsvps: 15 } },
    {},
    {},
  ])
})

it('gives the next month guests and topics on a site of an earlier release, within its seats', async () => {
  await openSample(now)
  await scheduleUpcomingSampleEvents(now)
  await db().event.deleteMany({ where: { date: { gt: '2026-12-10' } } })
  await db().series.updateMany({ data: { ahead: 1, capacity: 10 } })
  await db().person.updateMany({ where: { name: { in: [...guestNames] } }, data: { name: 'Gone' } })
  await db().$executeRaw`UPDATE "Person" SET "email" = "id" || '@example.org' WHERE "name" = 'Gone'`
  await scheduleUpcomingSampleEvents(new Date('2026-12-20T12:00:00Z'))
  const [, next, ...later] = await monthly()
  expect([next, later]).toMatchObject([{ date: '2027-01-14', mode: 'online', _count: { rsvps: 10 } }, []])
  expect(await db().topic.count({ where: { boardId: next?.id ?? '' } })).toBe(topics.length)
})

it("creates a community from its name once, without the sample's events", async () => {
  await seedEmptySite('Tea Chat')
  await scheduleUpcomingSampleEvents(now)
  expect(await getSite()).toMatchObject({ name: 'Tea Chat', board: { votesEach: 3 } })
  expect((await getSiteTexts()).format.markdown).toContain('Lean Coffee')
  expect([await db().event.count(), await db().person.count(), await db().resource.count()]).toEqual([0, 0, 0])
  await expect(seedEmptySite('Other')).rejects.toThrow('There is a community here already: Tea Chat.')
  expect((await getSite()).name).toBe('Tea Chat')
})

it('refuses to load in production', async () => {
  await openSample()
  const local = env()
  setEnv({ ...local, mode: 'production' })
  try {
    await expect(seedSample()).rejects.toThrow('cannot be loaded in production')
    await scheduleUpcomingSampleEvents(now)
  } finally {
    setEnv(local)
  }
  expect(await monthly()).toEqual([])
})

it('does not date the next event’s last change in the future, since feeds show it', async () => {
  await openSample()
  await scheduleUpcomingSampleEvents()
  expect(await db().event.count({ where: { updatedAt: { gt: new Date(Date.now() + 60_000) } } })).toBe(0)
})
