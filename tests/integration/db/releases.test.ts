import { readFileSync } from 'node:fs'
import { unzipSync } from 'fflate'
import { describe, expect, it, onTestFinished } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { readTopicsToCarryOver } from '#domains/board/store/carry-over'
import { resumeSeries } from '#domains/events/breaks/commands'
import { getQuietSeries } from '#domains/events/breaks/queries'
import { previewEditOrStatusChange } from '#domains/events/changes/queries'
import { cancelEvent } from '#domains/events/edit/commands'
import { getAllGuests } from '#domains/events/guests/queries'
import { getInvitees } from '#domains/events/invitations/queries'
import { countAnnouncementRecipients } from '#domains/events/invitations/store'
import { getRsvpPageMessages } from '#domains/events/messages/queries'
import { getEvent } from '#domains/events/pages/queries'
import { getReading } from '#domains/events/queries-reading'
import { cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { editSeries, restoreSeriesDate } from '#domains/events/series/commands'
import { getEditableSeries } from '#domains/events/series/queries'
import { seriesBody } from '#domains/events/series/schema'
import { importFile } from '#domains/import/run/commands'
import { getDailyLimit, setEmailsPerDay } from '#domains/mail/daily-limit'
import { getActionsForBoard } from '#domains/notes/action-items/action-items'
import { saveNotes, startNotes } from '#domains/notes/editing/commands'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { notesRequestMails, sendRequestedNotes } from '#domains/notes/emails/email-requests'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { getAccessTokens } from '#domains/people/account/access-tokens'
import { getOffer } from '#domains/people/offers/queries'
import { createSession } from '#domains/people/person/store'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { getBrokenLinks, getResourcePage, getWikiLinkPath } from '#domains/resources/mentions/queries'
import { getLibrary } from '#domains/resources/queries-library'
import { getIsDeletedTag, getTag } from '#domains/resources/tags/tags'
import { seedEmptySite } from '#domains/sample/seed'
import { searchSite } from '#domains/search/queries'
import { getWebhooks } from '#domains/site/webhooks/queries'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { isNamedForSecret, parseCopyPath } from '#lib/db/backup/bucket-folders'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aRestoredBackup, openReleasedSite } from '#tests/integration/db/released-site'
import { run, stranger } from '#tests/integration/support/board'
import { exported } from '#tests/integration/support/community'
import { invitations } from '#tests/integration/support/invitations'
import { claimOf } from '#tests/integration/support/life'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { switchDatabase } from '#tests/integration/support/other-database'
import { reused } from '#tests/integration/support/reused'
import { aWebhook } from '#tests/integration/support/webhooks'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, fromNow, hour, linkOf, valued } from '#tests/support/community/factories'
import { tablesThatHold } from '#tests/support/database/dump'
import { expectRowsOf } from './backup-rows.ts'

// tests/fixtures/releases/README.md says what the backups and exports hold.

const eventCalled = (title: string) => db().event.findFirstOrThrow({ where: { title } })

/** Later than any day that the tests run on, and before the upcoming events. */
const beforeEvents = new Date('2098-01-01')

async function open(release: string) {
  const url = await aRestoredBackup(release)
  await switchDatabase(url)
  return { url, organizer: await aMember('Otto', 'organizer') }
}

// old-backup.test.ts has this test for 0.1.0.
const publicReleases = [
  '0.2.0',
  '0.3.0',
  '0.4.0',
  '0.5.0',
  '0.6.0',
  '0.8.0',
  '0.9.0',
  '0.10.0',
  '0.11.0',
  '0.12.0',
  '0.13.0',
  '0.14.0',
  '0.15.0',
  '0.16.0',
]

it.each(publicReleases)('opens a backup of %s with all rows, as a public site', async (release) => {
  const { url } = await open(release)

  await expectRowsOf(release, url)
  expect(await db().site.findMany()).toMatchObject([{ access: 'public', memberDomains: [] }])
})

it.each(['0.1.0', '0.2.0'])('keeps the guests, board and notes of %s, and sends its queued emails', async (release) => {
  const { organizer } = await open(release)
  const spring = await eventCalled('Spring coffee')
  expect(spring).toMatchObject({ seriesId: null, ownFields: [] })
  expect(valued(await getAllGuests(organizer, spring.id)).guests).toMatchObject([
    { name: 'Ana', status: 'going' },
    { name: 'Ben', status: 'waitlisted' },
    { name: 'Cleo', status: 'cancelled' },
  ])
  expect(valued(await getBoard(stranger, spring.id)).topics).toMatchObject([{ title: 'Gossip protocols' }])
  expect(valued(await searchSite(visitor, 'drifts')).results).toMatchObject([{ kind: 'notes' }])

  const queued = await db().outgoingMail.findMany({ where: { sentAt: null, droppedAt: null } })
  await runDueJobs(beforeEvents)
  expect(await db().outgoingMail.findMany({ where: { id: { in: queued.map(({ id }) => id) }, sentAt: null } })).toEqual(
    [],
  )
  expect(await invitations('ana@example.org')).toMatchObject([
    { method: 'REQUEST', start: new Date('2099-03-08T02:30Z'), end: new Date('2099-03-08T04:30Z') },
  ])
})

it('keeps the guests, answers and messages of 0.2.0', async () => {
  const { organizer } = await open('0.2.0')
  const { guests } = valued(await getAllGuests(organizer, (await eventCalled('Summer workshop')).id))
  const byName = Object.fromEntries(guests.map((guest) => [guest.name, guest]))
  expect(byName).toMatchObject({
    Ana: { status: 'going', plusOnes: 1 },
    Gus: { status: 'going' },
    Pia: { state: 'to-approve' },
    Dec: { state: 'declined' },
    Rem: { state: 'removed' },
    Bloc: { state: 'blocked' },
  })
  const answersOf = (name: string) =>
    byName[name]?.answers.map(({ question, answer }) => `${question} ${answer}`).sort()
  expect(answersOf('Ana')).toEqual([
    'Any allergies? Peanuts',
    'Do you need step-free access? Yes',
    'Your shirt size? Medium',
  ])
  expect(answersOf('Pia')).toEqual(['Do you need step-free access? No'])

  await runDueJobs(beforeEvents)
  expect((await mailbox('dec@example.org'))[0]?.text).toContain('This one is for members.')
  expect((await mailbox('gus@example.org'))[0]?.text).toContain('Door code: 4711')
  expect(await invitations('reg@example.org')).toMatchObject([{ method: 'CANCEL' }])
  expect(await db().outgoingMail.findMany({ where: { kind: 'event-announced' } })).toMatchObject([
    { recipient: 'ben@example.org', sentAt: expect.any(Date) },
  ])
  expect(await db().$queryRaw`SELECT run_at FROM graphile_worker.jobs WHERE task_identifier = 'send-message'`).toEqual([
    { run_at: new Date('2099-07-14T16:00Z') },
  ])
})

it('continues a series of 0.2.0 with its skip, its cancellation, its edits and its regular', async () => {
  const { organizer } = await open('0.2.0')
  const { id, revision } = await db().series.findFirstOrThrow()
  await workers['extend-series']({}, { attempt: 1, last: false })
  const edit = seriesBody.parse({ ...valued(await getEditableSeries(organizer, id)), capacity: 8, place: 'Town Hall' })
  valued(await editSeries(organizer, id, revision, edit))
  await runDueJobs(beforeEvents)
  const rsvps = { where: { person: { name: 'Reg' } } }
  const seated = { status: 'published', rsvps: [{ status: 'going' }] }
  expect(
    await db().event.findMany({ where: { seriesId: id }, orderBy: { date: 'asc' }, include: { rsvps } }),
  ).toMatchObject([
    { ...seated, date: '2099-01-08', capacity: 8, place: 'Town Hall' },
    { date: '2099-02-12', status: 'cancelled' },
    { ...seated, date: '2099-04-09', capacity: 12, place: 'Town Hall' },
    { ...seated, date: '2099-05-15', capacity: 8, place: 'Pier Cafe' },
    { ...seated, date: '2099-06-11', capacity: 8, place: 'Town Hall' },
  ])
})

it('ends open links in a restore, and still deletes a former address with its person', async () => {
  const { url, organizer } = await open('0.2.0')
  expect(await db().addressChange.count({ where: { endedAt: null } })).toBe(0)
  expect(await db().signInRequest.count({ where: { endedAt: null } })).toBe(0)
  expect(await tablesThatHold(url, 'sam@example.org')).toHaveProperty(['public."OutgoingMail"'])
  const { id: personId, email } = await db().person.findFirstOrThrow({ where: { name: 'Sam' } })
  valued(await deletePersonAsOrganizer(organizer, { personId, email, words: false }))
  expect(await tablesThatHold(url, 'sam@example.org')).toEqual({})
})

const exportOf = (release: string) => readFileSync(`tests/fixtures/releases/${release}.export.zip`)

const importExport = reused(async (release: string) => {
  await seedEmptySite('A new site')
  valued(await importFile(null, { name: 'export.zip', bytes: exportOf(release) }, {}))
  return { organizer: await aMember('Otto', 'organizer') }
})

/** 0.12.0 had outdated rules for Vancouver. There, the local time must stay, but what follows from it may be corrected. */
function withoutOutdatedInstants(event: Record<string, unknown>) {
  if (event.timeZone !== 'America/Vancouver') return event

  const corrected = ['startsAt', 'endsAt', 'overAt', 'cancelledAs', 'sequence', 'updatedAt']
  return Object.fromEntries(Object.entries(event).filter(([field]) => !corrected.includes(field)))
}

/** Only 0.6.0 used this flag, and today's exports don't have it. */
const withoutGotNotes = ({ gotNotes: _unused, ...invitation }: Record<string, unknown>) => invitation

/** Today's export has each record of a release's export, with each of its fields. It only withholds more under the rule. */
async function expectRecordsOf(release: string, count: number, organizer: { email: string }) {
  const today = await exported()
  const lists = Object.entries(unzipSync(exportOf(release))).filter(([path]) =>
    /^private\/(?!quorum).*\.json$/.test(path),
  )
  expect(lists).toHaveLength(count)
  const ruled = await db().event.findMany({ where: { chathamHouse: true } })
  const withoutTime = (topic: { eventId: string }) => {
    const event = ruled.find(({ id }) => id === topic.eventId)
    return event ? { ...topic, proposedAt: event.createdAt.toISOString().replace(/\.?0*Z$/, '+00:00') } : topic
  }
  for (const [path, bytes] of lists) {
    const [now, then] = [today.get(path), Buffer.from(bytes)].map((file) => JSON.parse(String(file)))
    const withoutOtto = Array.isArray(now) ? now.filter(({ email }) => email !== organizer.email) : now
    const adjust = {
      'private/topics.json': withoutTime,
      'private/events.json': withoutOutdatedInstants,
      'private/invitations.json': withoutGotNotes,
    }[path]
    expect(withoutOtto, path).toMatchObject(adjust ? then.map(adjust) : then)
  }
}

it.each([
  ['backup', () => open('0.3.0')],
  ['export', () => importExport('0.3.0')],
])('keeps the records, links, privacy, series and invitation in the %s of 0.3.0', async (kind, load) => {
  const { organizer } = await load()
  // The backup is from local mode, and an export counts invitations in the local mailbox as not sent.
  const [sue] = JSON.parse(String((await exported()).get('private/subscribers.json')))
  expect(sue.invitedTo).toHaveLength(kind === 'backup' ? 0 : 1)
  await db().localMail.deleteMany()

  await expectRecordsOf('0.3.0', 23, organizer)

  const slug = '2026-12-26-node.js-vs.-deno-2.0...'
  expect(await getNotes(visitor, slug)).toMatchObject({ event: { title: 'Node.js vs. Deno 2.0…' } })
  const names = ['Permission flags', 'Node.js vs. Deno 2.0…', 'Runtime checklist', 'Vue.js guide']
  expect(await Promise.all(names.map((name) => getWikiLinkPath(name)))).toEqual([
    `/notes/${slug}/permission-flags`,
    `/notes/${slug}`,
    '/resources/runtime-checklist',
    '/resources/item/vue.js-guide',
  ])
  expect(valued(await getBrokenLinks(organizer)).links).toEqual([])
  const guide = JSON.stringify(await getResourcePage(visitor, 'vue.js-guide'))
  for (const source of ['Our worst deploy', 'Reading list']) expect(guide).toContain(source)

  const [salary, outage] = [await eventCalled('Salary night'), await eventCalled('Outage stories')]
  expect(valued(await getBoard(stranger, salary.id)).lines).toEqual([])
  expect(valued(await getBoard(claimOf(organizer), salary.id)).lines).toMatchObject([{ text: 'Bring three numbers' }])
  const unnamed = valued(await getBoard(claimOf(organizer), outage.id))
  expect(unnamed).toMatchObject({
    topics: [{ title: 'Our worst deploy' }],
    lines: [{ text: 'The rollback failed too' }],
  })
  expect(JSON.stringify([unnamed.topics, unnamed.lines])).not.toMatch(/Annika|Chidi/)

  // The topic that was taken back is not carried over.
  const next = await anEvent({ startsAt: new Date('2027-01-02T18:00Z'), endsAt: new Date('2027-01-02T19:00Z') })
  const { id: boardId } = await eventCalled('Node.js vs. Deno 2.0…')
  expect((await readTopicsToCarryOver(db(), next.id)).filter((topic) => topic.boardId === boardId)).toMatchObject([
    { title: 'Lockfile formats' },
  ])

  await workers['extend-series']({}, { attempt: 1, last: false })
  expect(await db().event.findMany({ where: { title: 'Thursday tea' }, orderBy: { date: 'asc' } })).toMatchObject(
    ['2099-01-08', '2099-03-12', '2099-04-09'].map((date) => ({ date })),
  )

  // Sue is the only subscriber, and has her invitation.
  expect(await countAnnouncementRecipients(db(), (await eventCalled('Summer picnic')).id)).toBe(0)
  expect(await countAnnouncementRecipients(db(), (await eventCalled('Thursday tea')).id)).toBe(1)

  const { id: seriesId } = await db().series.findFirstOrThrow({ where: { title: 'Thursday tea' } })
  valued(await restoreSeriesDate(organizer, seriesId, '2099-02-12'))
  expect(await db().event.findMany({ where: { seriesDate: '2099-02-12' } })).toMatchObject([{ status: 'published' }])
  const cancel = { action: 'cancel', reason: 'Rain.' } as const
  expect(
    valued(await previewEditOrStatusChange(organizer, (await eventCalled('Summer picnic')).id, cancel)).invited?.count,
  ).toBe(1)
})

it.each([
  ['backup', () => open('0.3.0')],
  ['export', () => importExport('0.3.0')],
])('opens the notes of a board in the %s of 0.3.0 to no one who was only checked in', async (_, load) => {
  await load()
  const [{ id: eventId }, cam] = [await eventCalled('Salary night'), await aMember('Cam')]
  const now = new Date()
  await db().rsvp.create({
    data: { id: newId(), eventId, personId: cam.id, status: 'going', queuedAt: now, cameAt: now },
  })
  expect(valued(await getBoard(claimOf(cam), eventId))).toMatchObject({ lines: [], people: [] })
})

it('keeps the notes of a board of 0.3.0 open to those who took part', async () => {
  await open('0.3.0')
  const { id: boardId } = await eventCalled('Salary night')
  const people = await db().participant.findMany({ where: { boardId }, orderBy: { name: 'asc' } })
  expect(people.map(({ attended }) => attended)).toEqual([true, true, true])
  const priya = { sessionId: null, guest: people[2]?.id ?? null }
  expect(valued(await getBoard(priya, boardId)).lines).toMatchObject([{ text: 'Bring three numbers' }])
})

it('keeps the participants and the open invitation to moderate of 0.3.0', async () => {
  await open('0.3.0')
  const namesOn = async (title: string) =>
    (await db().participant.findMany({ where: { boardId: (await eventCalled(title)).id } }))
      .map(({ name }) => name)
      .sort()
  expect(await namesOn('Salary night')).toEqual(['Annika', 'Olivia', 'Priya'])
  expect(await namesOn('Outage stories')).toEqual(['Annika', 'Chidi', 'Olivia'])
  expect(await db().moderatorInvitation.findMany()).toMatchObject([
    { email: 'newcomer@example.org', eventId: (await eventCalled('Summer picnic')).id },
  ])
})

it.each([
  ['backup', () => open('0.4.0')],
  ['export', () => importExport('0.4.0')],
])('keeps the split, the private and the early closed board in the %s of 0.4.0', async (_, load) => {
  const { organizer } = await load()
  await expectRecordsOf('0.4.0', 24, organizer)

  const split = await eventCalled('Two tables')
  const board = valued(await getBoard(stranger, split.id))
  expect(board).toMatchObject({ lines: [{ text: 'Bound the drift' }], closing: [{ text: 'Read the paper twice' }] })
  expect(board.topics.map(({ title, table }) => [title, table])).toEqual([
    ['Backpressure', undefined],
    ['Raft or Paxos?', 1],
    ['Hybrid clocks', 2],
  ])
  expect(+split.overAt).toBe(board.closedAt)

  const { id: privateId } = await eventCalled('Burnout evening')
  expect(valued(await getBoard(stranger, privateId))).toMatchObject({ lines: [], people: [] })
  const moderated = valued(await getBoard(claimOf(organizer), privateId))
  expect(moderated).toMatchObject({ topics: [{ title: 'Saying no' }], lines: [{ text: 'Ask for a week off' }] })
  expect(JSON.stringify(moderated)).not.toMatch(/Zora|authorId/)

  const early = await eventCalled('Closed too soon')
  expect(early.overAt).toEqual(early.endsAt)
  valued(await run(claimOf(organizer), early.id, { type: 'reopen' }))
  expect(valued(await getBoard(stranger, early.id))).toMatchObject({ proposing: true, topics: [{ title: 'Leases' }] })
})

it('counts and lists the people who took part on the boards of 0.4.0', async () => {
  await open('0.4.0')
  expect((await getEvent(visitor, (await eventCalled('Two tables')).slug))?.came).toBe(4)
  const yan = await db().participant.findFirstOrThrow({ where: { name: 'Yan' } })
  const { people, lines } = valued(await getBoard({ sessionId: null, guest: yan.id }, yan.boardId))
  expect(people.map(({ name }) => name)).toEqual(['Inês Carvalho', 'Max', 'Yan'])
  expect(lines).toHaveLength(1)
})

it.each([
  ['backup', () => open('0.5.0')],
  ['export', () => importExport('0.5.0')],
])('keeps the language, sponsors, held invitation, votes and count in the %s of 0.5.0', async (_, load) => {
  const { organizer } = await load()
  await expectRecordsOf('0.5.0', 24, organizer)

  expect(await db().site.findFirst()).toMatchObject({ language: 'en-GB' })
  expect(await db().event.findMany({ where: { title: 'Garden table' }, orderBy: { date: 'asc' } })).toMatchObject(
    [false, true].map((inviteHeld) => ({ inviteHeld, with: [{ name: 'Town Library' }] })),
  )

  const { id, slug } = await eventCalled('Phone and laptop')
  expect(await getEvent(visitor, slug)).toMatchObject({ came: 3, with: [{ name: 'Acme' }] })
  const board = valued(await getBoard(stranger, id))
  expect(board).toMatchObject({ lines: [], people: [], topics: [{ votes: 0 }, { title: 'Retry budgets', votes: 2 }] })
  expect(JSON.stringify(board)).not.toMatch(/Dana|authorId|Add jitter/)
})

it('keeps the table names and real thumbs of 0.5.0', async () => {
  await open('0.5.0')
  expect(await db().board.findMany({ where: { realThumbs: true } })).toMatchObject([{ tableNames: ['', 'Terrace'] }])
})

it('does not merge a guest who is on a board of 0.5.0 twice', async () => {
  await open('0.5.0')
  const { personId, participantId } = await db().rsvp.findFirstOrThrow({
    where: { person: { email: 'dana@example.org' } },
  })
  expect(await db().participant.findMany({ where: { name: 'Dana' }, orderBy: { joinedAt: 'asc' } })).toMatchObject([
    { personId },
    { id: participantId, personId: null },
  ])
})

it.each([
  ['backup', () => open('0.6.0')],
  ['export', () => importExport('0.6.0')],
])('keeps the answers, the invited guest and the private date in the %s of 0.6.0', async (_, load) => {
  const { organizer } = await load()
  await db().localMail.deleteMany()
  await expectRecordsOf('0.6.0', 25, organizer)

  expect(await db().event.findFirst({ where: { date: '2099-03-12' }, include: { board: true } })).toMatchObject({
    chathamHouse: true,
    board: { admission: 'code' },
  })
})

it.each([
  ['backup', () => open('0.6.0')],
  ['export', () => importExport('0.6.0')],
])('sends the notes once to those who said no in the %s of 0.6.0', async (_, load) => {
  const { organizer } = await load()
  await db().localMail.deleteMany()

  for (const title of ['Notes sent', 'Notes to come']) {
    const { id } = await eventCalled(title)
    const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: id } })
    valued(await publishAndSendNow(organizer, id, { markdown: '## Clocks', revision }))
    await emailNotesToGuests(id)
  }

  const due = await db().outgoingMail.findMany({ where: { kind: 'notes-sent', sentAt: null } })
  expect(due.map(({ recipient }) => recipient).sort()).toEqual(['cara@example.org', 'rita@example.org'])
})

it('tells a guest whom a thank-you of 0.6.0 invited of a cancellation, but asks them for no answer', async () => {
  const { organizer } = await open('0.6.0')
  const { id } = await db().event.findFirstOrThrow({ where: { date: '2099-02-12' } })
  const unanswered = await getInvitees(organizer, id, 'unanswered')
  expect(unanswered?.people.map(({ email }) => email)).toContain('gil@example.org')
  expect(unanswered?.people.map(({ email }) => email)).not.toContain('noor@example.org')

  valued(await cancelEvent(organizer, id, 'Snow.', { emailInvited: true }))
  await runDueJobs()
  expect((await mailbox('noor@example.org'))[0]?.text).toMatch(/is canceled.*we invited you after an earlier event/s)
})

it('can still send the notes that 0.6.0 queued for someone who couldn’t make it', async () => {
  await open('0.6.0')
  const { payload } = await db().outgoingMail.findFirstOrThrow({ where: { kind: 'notes-sent' } })

  const mail = await notesRequestMails['notes-sent'](payload as { requestId: string }, 'gil@example.org')
  expect(mail?.subject).toContain('Notes sent')
})

it.each([
  ['backup', () => open('0.6.0')],
  ['export', () => importExport('0.6.0')],
])('gives the series in the %s of 0.6.0 the privacy of its furthest date, and changes no event', async (_, load) => {
  await load()

  const events = { orderBy: { date: 'asc' } } as const
  expect(await db().series.findFirst({ where: { title: 'Quiet table' }, include: { events } })).toMatchObject({
    chathamHouse: true,
    admission: 'code',
    events: [false, false, true].map((chathamHouse) => ({ chathamHouse })),
  })
})

it('opens a backup of 0.7.0 with all rows', async () => {
  const { url } = await open('0.7.0')

  await expectRowsOf('0.7.0', url)
})

describe.each([
  ['backup', () => open('0.7.0')],
  ['export', () => importExport('0.7.0')],
])('the %s of 0.7.0', (_, load) => {
  it('stays for members only, and keeps its former tags, “Start here” and paper voters', async () => {
    const { organizer } = await load()
    await expectRecordsOf('0.7.0', 26, organizer)

    expect(await db().site.findMany()).toMatchObject([{ access: 'members', memberDomains: ['staff.example.org'] }])

    for (const former of ['percolators', 'moka-pots']) expect((await getTag(former))?.name).toBe('Brewers')
    expect(await getIsDeletedTag('decaf')).toBe(true)
    expect((await getLibrary(organizer, { start: true })).items).toHaveLength(3)

    const { id, slug } = await eventCalled('Pen and paper')
    expect((await getEvent(organizer, slug))?.came).toBe(5)
    expect(valued(await getBoard(claimOf(organizer), id)).topics).toMatchObject([{ votes: 4 }])
  })

  it('continues a series with its privacy, and sends the notes to someone who said no', async () => {
    const { organizer } = await load()

    const { id: seriesId, revision } = await db().series.findFirstOrThrow({ where: { title: 'Staff table' } })
    const edit = seriesBody.parse({ ...valued(await getEditableSeries(organizer, seriesId)), ahead: 4 })
    valued(await editSeries(organizer, seriesId, revision, edit))
    expect(await db().event.findMany({ where: { seriesId }, orderBy: { date: 'asc' } })).toMatchObject(
      [true, false, true, true].map((notesHidden) => ({ chathamHouse: true, notesHidden })),
    )

    const notes = await db().notes.findFirstOrThrow({ where: { event: { title: 'Pen and paper' } } })
    valued(await publishAndSendNow(organizer, notes.eventId, { markdown: '## Counting', revision: notes.revision }))
    await emailNotesToGuests(notes.eventId)
    expect(await db().outgoingMail.findMany({ where: { kind: 'notes-sent' } })).toMatchObject([
      { recipient: 'rita@example.org' },
    ])
  })
})

describe.each([
  ['backup', () => open('0.8.0')],
  ['export', () => importExport('0.8.0')],
])('the %s of 0.8.0', (_, load) => {
  it('keeps its blocked addresses, a guest who only listened, and the topics and actions of its notes', async () => {
    const { organizer } = await load()
    await expectRecordsOf('0.8.0', 26, organizer)

    expect(
      await db().person.findMany({ where: { removedAt: { not: null } }, orderBy: { email: 'asc' } }),
    ).toMatchObject([
      { email: 'max@example.org', name: '' },
      { email: 'sue@example.org', name: 'Sue' },
    ])

    const { id, slug, endsAt } = await eventCalled('Kettle talk')
    expect((await getEvent(visitor, slug))?.came).toBe(2)
    expect(valued(await getBoard(stranger, id)).lines).toMatchObject([{ kind: 'takeaway', text: 'Vinegar is enough' }])

    const topics = await db().notesTopic.findMany({ where: { eventId: id }, orderBy: { position: 'asc' } })
    expect(topics.map(({ title }) => title)).toEqual(['Descaling', 'Whistles'])
    const actions = await getActionsForBoard({ id, startsAt: endsAt.toISOString() })
    expect(actions.filter(({ event }) => event.id === id)).toMatchObject([
      { text: 'Action: Buy vinegar' },
      { text: 'Borrow a kettle' },
    ])
  })

  it('gives the next seat in the room to the guest who joined online instead', async () => {
    await load()
    const event = await eventCalled('Full room')
    const rsvpOf = (name: string) => db().rsvp.findFirstOrThrow({ where: { eventId: event.id, person: { name } } })
    expect(await rsvpOf('Bo')).toMatchObject({ status: 'going', mode: 'online', wantedMode: 'in-person' })

    valued(await cancelRsvpByLink(linkOf(event, (await rsvpOf('Ana')).id, 'ana@example.org')))

    expect(await rsvpOf('Bo')).toMatchObject({ status: 'going', mode: 'in-person', wantedMode: null })
    expect(await rsvpOf('Cy')).toMatchObject({ status: 'waitlisted' })
  })
})

it('sends the email that 0.8.0 queued for a guest who joined online instead', async () => {
  await open('0.8.0')

  await deliver()

  expect((await mailbox('bo@example.org'))[0]?.text).toContain('still on the in-person waitlist')
})

it('sends the notes to a member who asked 0.8.0 for them', async () => {
  const { organizer } = await open('0.8.0')
  const { id } = await eventCalled('Full room')
  await db().event.update({ where: { id }, data: { startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) } })

  valued(await startNotes(organizer, id))
  const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: id } })
  valued(await publishAndSendNow(organizer, id, { markdown: '## Seats', revision }))
  await sendRequestedNotes(id)

  expect(await db().outgoingMail.findMany({ where: { kind: 'notes-sent' } })).toMatchObject([
    { recipient: 'dora@example.org' },
  ])
})

describe.each([
  ['backup', () => open('0.9.0')],
  ['export', () => importExport('0.9.0')],
])('the %s of 0.9.0', (_, load) => {
  it('keeps a takeaway from after closing, an event that didn’t happen, the seats and who was invited', async () => {
    const { organizer } = await load()
    await expectRecordsOf('0.9.0', 26, organizer)

    const { lines } = valued(await getBoard(stranger, (await eventCalled('Left open')).id))
    expect(lines).toMatchObject([{ kind: 'takeaway', text: 'Steep it overnight' }])

    expect(await db().rsvp.findMany({ where: { event: { title: 'Never held', status: 'draft' } } })).toHaveLength(1)

    expect(valued(await getAllGuests(organizer, (await eventCalled('Seats taken')).id)).guests).toMatchObject([
      { name: 'Ana', status: 'going' },
      { name: 'Bo', status: 'going' },
      { name: 'Cy', status: 'waitlisted' },
    ])

    const invited = await getInvitees(organizer, (await eventCalled('Invitation out')).id, 'unanswered')
    expect(invited?.people.map(({ email }) => email)).toContain('sue@example.org')
  })

  it('adds no dates to a quiet series, and still asks whether it meets', async () => {
    const { organizer } = await load()

    await workers['extend-series']({}, { attempt: 1, last: false })

    expect(await db().event.count({ where: { title: 'Empty chairs' } })).toBe(3)
    expect(await getQuietSeries(organizer)).toContainEqual(expect.objectContaining({ name: 'Empty chairs' }))
  })

  it('resumes a series with only the dates that its break skipped', async () => {
    const { organizer } = await load()
    const { id: seriesId } = await db().series.findFirstOrThrow({ where: { title: 'Winter table' } })

    valued(await resumeSeries(organizer, seriesId))

    expect(await db().event.findMany({ where: { seriesId }, orderBy: { date: 'asc' }, take: 4 })).toMatchObject([
      { date: '2099-01-08', status: 'cancelled' },
      { date: '2099-02-12', status: 'draft', skippedFrom: 'published' },
      { date: '2099-03-12', status: 'published' },
      { date: '2099-04-09', status: 'published' },
    ])
  })
})

it('keeps the webhooks, the sent message and the stopped access token of 0.9.0', async () => {
  const { organizer } = await open('0.9.0')

  expect(valued(await getWebhooks(organizer)).webhooks).toMatchObject(
    ['standard', 'text', 'teams'].map((format) => ({
      url: `https://hooks.example.org/${format}`,
      format,
      stopped: true,
    })),
  )
  expect(await db().guestMessage.findMany()).toMatchObject([
    { subject: 'Use the side door', audience: ['going'], mailed: 2, finishedAt: expect.any(Date) },
  ])
  expect(valued(await getAccessTokens(organizer))).toMatchObject([{ name: 'Newsletter script', isStopped: true }])
})

it('keeps a message that 0.9.0 sent off the RSVP page, since its author was told of no such page', async () => {
  await open('0.9.0')
  const seat = await db().rsvp.findFirstOrThrow({ where: { event: { title: 'Seats taken' }, status: 'going' } })

  expect(await getRsvpPageMessages(seat.eventId, seat.personId)).toEqual([])
})

it('sends the email that 0.9.0 queued for an organizer’s successor', async () => {
  await open('0.9.0')

  await deliver()

  expect((await mailbox('ines@example.org'))[0]?.text).toMatch(/Olga.*has left the organizers.*Newsletter script/s)
})

describe.each([
  ['backup', () => open('0.10.0')],
  ['export', () => importExport('0.10.0')],
])('the %s of 0.10.0', (_, load) => {
  it('keeps how long a meeting ran over, who came late, and who stopped a series', async () => {
    const { organizer } = await load()
    await expectRecordsOf('0.10.0', 27, organizer)

    const { slug, overAt } = await eventCalled('Ran over')
    expect(overAt).toEqual(new Date('2027-01-01T19:20:00.004Z'))
    expect((await getEvent(visitor, slug))?.came).toBe(3)

    expect(await db().subscription.findMany({ where: { source: 'card' } })).toMatchObject([
      { email: 'sue@example.org' },
    ])
    expect(
      await db().stoppedSeries.findMany({ where: { series: { title: 'Monday table' } }, orderBy: { email: 'asc' } }),
    ).toMatchObject([
      { email: 'reg@example.org', wasRegular: true },
      { email: 'sue@example.org', wasRegular: false },
    ])
  })

  it('continues a twice-monthly series after its break, and renumbers it when the break is called off', async () => {
    const { organizer } = await load()
    const { id, revision } = await db().series.findFirstOrThrow({
      where: { breakFrom: '2099-01-10', backOn: '2099-02-10' },
    })
    const publishedDates = () =>
      db().event.findMany({ where: { seriesId: id, status: 'published' }, orderBy: { date: 'asc' } })
    const numbered = (days: string[]) =>
      days.map((day, index) => ({ date: `2099-${day}`, title: `Twice a month #${index + 1}` }))

    const edit = seriesBody.parse({ ...valued(await getEditableSeries(organizer, id)), ahead: 5 })
    valued(await editSeries(organizer, id, revision, edit))
    expect(await publishedDates()).toMatchObject(numbered(['01-01', '02-19', '03-05', '03-19', '04-02']))

    valued(await resumeSeries(organizer, id))
    expect(await publishedDates()).toMatchObject(
      numbered(['01-01', '01-15', '02-05', '02-19', '03-05', '03-19', '04-02']),
    )
  })
})

it('shows a later guest only the message that 0.10.0 left on the RSVP page', async () => {
  await open('0.10.0')
  const { id } = await eventCalled('Side door')
  const bo = await aMember('Bo')

  valued(await rsvpAsMember(bo, id))

  expect(await getRsvpPageMessages(id, bo.id)).toMatchObject([{ subject: 'Use the side door' }])
})

it('still warns of a takeaway that was taken back in 0.10.0', async () => {
  const { organizer } = await open('0.10.0')

  const { hiddenWords } = valued(await getNotesForEditor(organizer, (await eventCalled('Ran over')).id))

  expect(hiddenWords).toEqual(['Blades are good enough'])
})

it('keeps the webhooks of 0.10.0, and which invitation they were told of', async () => {
  const { organizer } = await open('0.10.0')

  expect(valued(await getWebhooks(organizer)).webhooks).toMatchObject([
    { format: 'standard', kinds: ['event.published'], stopped: true },
    { format: 'slack', kinds: ['event.invited', 'event.changed'], stopped: true },
  ])
  expect(await eventCalled('Side door')).toMatchObject({ inviteWebhookAt: expect.any(Date) })
})

it('tells a chat of the break that 0.10.0 queued', async () => {
  await open('0.10.0')
  const chat = await aWebhook('slack')

  expect(await chat.news()).toEqual([
    [
      'Taking a break: Twice a month',
      'This series has no dates from January 15 to February 9.',
      expect.stringMatching(/\/events$/),
    ],
  ])
})

it('recognizes a site’s backup by the path that 0.10.0 gave it in a bucket', () => {
  const { site, bucketCopy } = JSON.parse(readFileSync('tests/fixtures/releases/0.10.0.links.json', 'utf8'))

  const copy = parseCopyPath(bucketCopy)

  expect(copy?.madeAt).toEqual(new Date('2027-01-02T11:25:12.314Z'))
  expect(isNamedForSecret(copy?.folder ?? '', site.secret)).toBe(true)
})

describe.each([
  ['backup', () => open('0.11.0')],
  ['export', () => importExport('0.11.0')],
])('the %s of 0.11.0', (_, load) => {
  it('keeps the end of a reopened meeting, and finds a decision that has a hidden title in it', async () => {
    const { organizer } = await load()
    await expectRecordsOf('0.11.0', 27, organizer)

    const { slug, overAt } = await eventCalled('Closed twice')
    expect(overAt).toEqual(new Date('2026-12-29T19:30:00.003Z'))
    expect((await getEvent(visitor, slug))?.came).toBe(3)
    expect(valued(await searchSite(visitor, 'descale')).results).toMatchObject([
      { kind: 'topic', title: 'Kettle care' },
    ])
  })

  it('keeps the topics, notes and draft of a board that was rehearsed before its day', async () => {
    await load()
    const { id, overAt } = await eventCalled('Dry run')

    expect(overAt).toEqual(new Date('2099-01-15T19:00Z'))
    expect(await db().board.findUnique({ where: { id } })).toMatchObject({ stage: 'closed' })
    expect(
      await db().topic.findMany({ where: { boardId: id }, include: { lines: true }, orderBy: { title: 'asc' } }),
    ).toMatchObject([
      { title: 'Cup warmers', status: 'discussed', lines: [] },
      { title: 'Grind size', status: 'discussed', lines: [{ kind: 'decision', text: 'Grind finer' }] },
      { title: 'Milk foam', status: 'parked', lines: [{ kind: 'note', text: 'Ask a barista' }] },
      { title: 'Tea too', status: 'open', lines: [] },
      { title: 'Water hardness', status: 'open', lines: [{ kind: 'note', text: 'Filters help' }] },
    ])
    expect(await db().notes.findUnique({ where: { eventId: id } })).toMatchObject({
      status: 'draft',
      markdown: expect.stringContaining('## Not reached\n\n- Water hardness (1 vote)\n  - Filters help\n'),
    })
  })
})

it('keeps in the moderator log that 0.11.0 skipped a topic and put one back', async () => {
  const { organizer } = await open('0.11.0')

  const { acts } = valued(await getBoard(claimOf(organizer), (await eventCalled('Dry run')).id))

  expect(acts?.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['skip-topic', 'return-topic']))
})

it('keeps since when a guest of 0.11.0 has had their seat', async () => {
  await open('0.11.0')

  expect(await db().rsvp.findMany({ where: { event: { title: 'Seat came free' }, status: 'going' } })).toMatchObject([
    { statusSince: new Date('2026-12-26T12:00:00.159Z') },
  ])
})

it('sends the invitations that 0.11.0 held for the daily limit, but not the stopped message', async () => {
  const { organizer } = await open('0.11.0')
  expect(await getDailyLimit(organizer)).toMatchObject({ answer: 8, held: 18 })

  valued(await setEmailsPerDay(organizer, 'no-limit'))
  await runDueJobs(beforeEvents)

  expect(await getDailyLimit(organizer)).toMatchObject({ held: 0 })
  expect(await mailbox('sue@example.org')).toMatchObject([{ subject: expect.stringMatching(/invited.*Slow post/i) }])
  expect(await mailbox('idris.bello@example.org')).toEqual([])
})

it('tells the organizers of the restore that 0.11.0 recorded', async () => {
  await open('0.11.0')

  await runDueJobs(beforeEvents)

  expect(await mailbox('olga@example.org')).toMatchObject([
    { subject: expect.stringMatching(/^Restored from a backup/) },
  ])
})

describe.each([
  ['backup', () => open('0.12.0')],
  ['export', () => importExport('0.12.0')],
])('the %s of 0.12.0', (_, load) => {
  it('keeps its records, and the day on which a resource was added', async () => {
    const { organizer } = await load()

    await expectRecordsOf('0.12.0', 27, organizer)
    expect(await db().resource.findMany({ where: { title: 'The kettle book' } })).toMatchObject([
      { addedDay: '2027-01-02' },
    ])
  })

  it('shows a regular’s latest answer, and keeps a cleared one cleared', async () => {
    const { organizer } = await load()

    const { guests } = valued(await getAllGuests(organizer, (await eventCalled('Access table #03')).id))

    const answers = Object.fromEntries(guests.map(({ name, earlierAnswers }) => [name, earlierAnswers ?? []]))
    expect(answers).toMatchObject({ Ana: [{ answer: 'A seat by the door' }], Bo: [] })
  })
})

it('keeps until when the emails with the notes of 0.12.0 wait', async () => {
  await open('0.12.0')

  const { emailsWaitUntil } = await db().notes.findFirstOrThrow({ where: { event: { title: 'Ten minutes' } } })

  expect(emailsWaitUntil?.toISOString()).toMatch(/^2027-01-03T14:15:00/)
})

it('keeps in the moderator log that a board of 0.12.0 started over', async () => {
  const { organizer } = await open('0.12.0')

  const { acts } = valued(await getBoard(claimOf(organizer), (await eventCalled('Fresh start')).id))

  expect(acts?.map(({ kind }) => kind)).toContain('start-over')
})

it('sends the email that 0.12.0 queued for a regular who unsubscribed', async () => {
  await open('0.12.0')

  await deliver()

  expect(await mailbox('uma@example.org')).toMatchObject([{ subject: 'We’ve stopped saving you seats' }])
})

describe.each([
  ['backup', () => open('0.13.0')],
  ['export', () => importExport('0.13.0')],
])('the %s of 0.13.0', (_, load) => {
  it('keeps its records, who wants no reminders, and the start of an event in Vancouver', async () => {
    const { organizer } = await load()

    await expectRecordsOf('0.13.0', 27, organizer)
    expect(await db().person.findMany({ where: { wantsReminders: false } })).toMatchObject([{ name: 'Mia' }])
    expect(await eventCalled('Six digits')).toMatchObject({ startsAt: new Date('2099-01-16T01:00Z') })
  })
})

it('keeps which takeaway was cut from notes of 0.13.0, and which is new', async () => {
  const { organizer } = await open('0.13.0')

  const { missing } = valued(await getNotesForEditor(organizer, (await eventCalled('Cut and late')).id))

  expect(missing).toMatchObject([
    { line: { text: 'Vinegar leaves a smell' }, wasInNotes: true },
    { line: { text: 'Buy a water filter' }, wasInNotes: false },
  ])
})

it('keeps which zone rules a site of 0.13.0 had', async () => {
  await open('0.13.0')

  expect(await db().zoneRules.findMany()).toMatchObject([{ version: '2026f' }])
})

describe.each([
  ['backup', () => open('0.14.0')],
  ['export', () => importExport('0.14.0')],
])('the %s of 0.14.0', (_, load) => {
  it('keeps its records, and doesn’t publish shared notes', async () => {
    const { organizer } = await load()

    await expectRecordsOf('0.14.0', 27, organizer)
    const { slug } = await eventCalled('By link only')
    expect(JSON.stringify(await getNotes(organizer, slug))).toContain('Clean the kettle monthly')
    expect(await getNotes(visitor, slug)).toBeNull()
  })
})

it('keeps the old words of a takeaway that was rewritten in 0.14.0', async () => {
  const { organizer } = await open('0.14.0')

  expect(valued(await getNotesForEditor(organizer, (await eventCalled('By link only')).id))).toMatchObject({
    hiddenWords: ['Descale with vinegar'],
    missing: [{ line: { text: 'Citric acid works better' } }],
  })
})

describe.each([
  ['backup', () => open('0.15.0')],
  ['export', () => importExport('0.15.0')],
])('the %s of 0.15.0', (_, load) => {
  it('keeps its records, a subscriber’s role, who was invited, and when an invitation is due', async () => {
    const { organizer } = await load()

    await expectRecordsOf('0.15.0', 27, organizer)
    expect(await db().eventRole.findMany({ where: { person: { name: 'Una' } } })).toMatchObject([
      { role: 'note-taker', accepted: true },
    ])
    expect(await countAnnouncementRecipients(db(), (await eventCalled('Planned ahead')).id)).toBe(0)
    expect(await eventCalled('Invitation to come')).toMatchObject({ inviteDays: 10 })
  })
})

it('keeps that subscribers were added to published notes in 0.15.0', async () => {
  await open('0.15.0')
  const { id } = await eventCalled('Late readers')

  expect(await db().notesRequest.count({ where: { eventId: id, byOrganizer: true } })).toBe(37)
  expect(await db().auditEntry.count({ where: { act: 'notes-sent-to-subscribers', subjectId: id } })).toBe(1)
})

it('keeps a message of 0.15.0 scheduled', async () => {
  await open('0.15.0')

  expect(
    await db().$queryRaw`SELECT run_at FROM graphile_worker.jobs WHERE task_identifier = 'send-message'`,
  ).toContainEqual({ run_at: new Date('2099-01-14T12:00Z') })
})

it('knows a file that 0.15.0 imported, also after its event was renamed', async () => {
  const { organizer } = await open('0.15.0')
  await db().event.updateMany({ where: { title: 'Teapot night' }, data: { title: 'Another name' } })
  const file = { name: '2019-03-05.md', bytes: Buffer.from('# Teapot night\n\n## Clay pots\n\n- They keep the heat\n') }

  const { counts } = valued(await importFile(organizer, file, { timeZone: 'UTC', mode: 'online' }))

  expect(counts).toMatchObject({ new: 0, known: 1 })
})

it('keeps an offer to help of 0.15.0, and sends its queued answer', async () => {
  const { organizer } = await open('0.15.0')
  const { id } = await db().offer.findFirstOrThrow({ where: { name: 'Vic' } })
  const answer = 'Please come ten minutes early.'

  await deliver()

  expect(valued(await getOffer(organizer, id))).toMatchObject({ emails: [{ text: answer }] })
  expect(await mailbox('vic@example.org')).toMatchObject([{ text: expect.stringContaining(answer) }])
})

describe.each([
  ['backup', () => open('0.16.0')],
  ['export', () => importExport('0.16.0')],
])('the %s of 0.16.0', (_, load) => {
  it('keeps its records, an event’s reading, and who may read private notes', async () => {
    const { organizer } = await load()

    await expectRecordsOf('0.16.0', 27, organizer)
    expect(await getReading((await eventCalled('Book club')).id)).toMatchObject({
      title: 'Water for Coffee',
      part: 'Chapter 3',
    })

    const { id: boardId } = await eventCalled('Room only')
    const readsNotes = async (name: string) => {
      const { id } = await db().person.findFirstOrThrow({ where: { name } })
      const sessionId = await transaction((tx) => createSession(tx, id, 'a test', new Date()))
      return valued(await getBoard({ sessionId, guest: null }, boardId)).lines.length > 0
    }
    expect([await readsNotes('Lena'), await readsNotes('Rafa'), await readsNotes('Otis')]).toEqual([true, true, false])
  })
})

it('keeps the date of a draft message of 0.16.0, and leaves out the vote of a guest who had canceled', async () => {
  const { organizer } = await open('0.16.0')

  expect(await db().guestMessage.findFirst({ where: { subject: 'Bring the book' } })).toMatchObject({
    draftDate: '2099-01-14',
    draftTime: '09:30',
  })
  const { id } = await eventCalled('One stayed away')
  expect(await db().vote.count({ where: { boardId: id } })).toBe(2)
  expect(valued(await getBoard(claimOf(organizer), id)).topics).toMatchObject([{ title: 'Paper or metal', votes: 1 }])
})

it('knows a takeaway that was taken back in 0.16.0 by its hash', async () => {
  onTestFinished(await openReleasedSite('0.16.0'))
  const { id } = await eventCalled('Taken back')
  const otto = await aMember('Otto', 'organizer')
  const { markdown, revision } = await db().notes.findUniqueOrThrow({ where: { eventId: id } })
  const saveWith = (line: string) => saveNotes(otto, id, { markdown: `${markdown}\n- ${line}`, revision })

  expect(markdown).not.toContain('grinder')
  expect(codeOf(await saveWith('I will sell my grinder'))).toBe('private-text')
  expect(codeOf(await saveWith('Descale it first'))).toBe('ok')
})
