import type { ServerResponse } from 'node:http'
import { expect, it } from 'vitest'
import { POST as unsubscribe } from '#app/api/unsubscribe/[token]/route'
import { setCheckIn } from '#domains/events/attendance/store'
import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { answerStillMeeting } from '#domains/events/breaks/commands-quiet'
import { getIsOnBreak, getQuietSeries } from '#domains/events/breaks/queries'
import { answerStillMeetingByLink, getStillMeetingPage } from '#domains/events/breaks/still-meeting-link'
import { unpublishEvent } from '#domains/events/edit/commands'
import { inviteNewSubscriber } from '#domains/events/invitations/new-subscribers'
import { getRejoinPageData, rejoinSeriesByLink } from '#domains/events/regulars/rejoin-link'
import { isRegular } from '#domains/events/regulars/store'
import { cancelRsvpAsMember, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { endRegularsWhoLeft } from '#domains/events/rsvp/commands-end-regular'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { setOwnSeriesStopped } from '#domains/events/rsvp/stop-series'
import { regularSeats } from '#domains/events/rsvp/unsubscribe-regular'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { endSeries } from '#domains/events/series/commands-end'
import { publishNotes, startNotes } from '#domains/notes/editing/commands'
import { getLatestMeetings } from '#domains/notes/queries-list'
import { notesBody } from '#domains/notes/schema'
import { setRole } from '#domains/people/commands'
import { applySubscriptionLinkAction } from '#domains/people/subscriptions/commands'
import { makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { getSite } from '#domains/site/queries'
import { createSite } from '#domains/site/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { workers } from '#domains/wire'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { aGuest, aTopic } from '#tests/integration/support/board'
import { mailbox, tokenIn } from '#tests/integration/support/mails'
import { reusedWithItsTime, shareMovingClock } from '#tests/integration/support/moving-clock'
import { aSubscriber } from '#tests/integration/support/three-events'
import { setClock } from '#tests/season/clock'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, day, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

// A series on second Thursdays from January 2031 on, with a moved clock.

const typed = {
  title: 'Coffee Chat #01',
  from: '2031-01-01',
  mode: 'in-person',
  place: 'Corner Café',
  joinUrl: '',
  inviteDays: '14',
}

shareMovingClock('2030-12-20T12:00:00Z')

async function runSchedule(): Promise<void> {
  for (const task of ['remind-guests', 'extend-series', 'close-boards-left-open'] as const) {
    await workers[task]({}, { attempt: 1, last: false })
    await runDueJobs()
  }
}

/**
 * Lets time pass until noon UTC of a day. The scheduled jobs run then, and every few days before. An invitation takes two runs,
 * of which the first tells the organizers. Every six days is enough for that if it is due 14 days ahead.
 */
async function waitUntil(date: string, { everyDays = 6 } = {}): Promise<void> {
  const end = Date.parse(`${date}T12:00:00Z`)
  while (Date.now() < end) {
    await setClock(Math.min(end, Date.now() + everyDays * day))
    await runSchedule()
  }
}

async function aGroup() {
  await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
  const [olga, regular, subscriber] = [
    await aMember('Olga', 'organizer'),
    await aMember('Ana'),
    await aSubscriber('bo'),
  ]
  const { id } = valued(await createSeries(olga, seriesInput(typed)))
  valued(await setOwnRegularStatus(regular, id, 'on'))
  await runDueJobs()
  return { olga, id, regular, subscriber }
}

const eventOn = (date: string) => db().event.findFirstOrThrow({ where: { date } })
const dayAfter = (date: string) => new Date(Date.parse(date) + day).toISOString().slice(0, 10)

async function holdMeeting(organizer: Member, date: string): Promise<void> {
  await waitUntil(dayAfter(date))
  const { id } = await eventOn(date)
  valued(await startNotes(organizer, id))
  valued(await publishNotes(organizer, id, notesBody.parse({ revision: 0, markdown: `## Retries on ${date}` })))
}

async function dates(): Promise<string[]> {
  const events = await db().event.findMany({ where: { skippedFrom: null }, orderBy: { date: 'asc' } })
  return events.map(({ title, date, status }) => `${title.slice(-3)} ${date} ${status}`)
}

async function questionsTo({ email }: { email: string }) {
  return (await mailbox(email)).filter(({ subject }) => subject.startsWith('Are you still meeting?'))
}

const countInvitations = async ({ email }: { email: string }) =>
  (await mailbox(email)).filter(({ text }) => text.includes('/invitation/')).length

/** A group on the day after its second date. It has never met. */
const aGroupInFebruary = reusedWithItsTime(async () => {
  const group = await aGroup()
  await waitUntil('2031-02-14')
  return group
})

/** The same after its series fell quiet on March 20, with dates in April, May and June. */
const aQuietGroup = reusedWithItsTime(async () => {
  const group = await aGroupInFebruary()
  await waitUntil('2031-03-24')
  return { ...group, token: tokenIn((await questionsTo(group.olga))[0], 'still-meeting') }
})

it('holds three meetings, is silent for a year, is handed over and starts again', async () => {
  const { olga, id, regular, subscriber } = await aGroup()
  const nia = await aMember('Nia')
  for (const date of ['2031-01-09', '2031-02-13', '2031-03-13']) await holdMeeting(olga, date)

  // Two dates have passed in May, but Olga was here less than 90 days ago.
  await waitUntil('2031-06-11')
  expect(await questionsTo(olga)).toEqual([])
  await waitUntil('2031-06-15')
  expect(await questionsTo(olga)).toHaveLength(1)
  const [whenQuiet, invitations] = [await dates(), await countInvitations(subscriber)]
  expect([whenQuiet.length, invitations]).toEqual([8, 6])

  // Its last date is in August.
  await waitUntil('2031-08-16')
  await waitUntil('2032-06-15', { everyDays: 30 })
  expect(await dates()).toEqual(whenQuiet)
  expect(whenQuiet.filter((date) => !date.endsWith('published'))).toEqual([])
  expect(await countInvitations(subscriber)).toBe(invitations)
  expect(await questionsTo(olga)).toHaveLength(1)
  for (const guest of [regular, subscriber, nia]) expect(await questionsTo(guest)).toEqual([])
  expect(JSON.stringify(await getLatestMeetings())).toContain('Retries on 2031-03-13')

  // Olga answers her old email, and hands over.
  const token = tokenIn((await questionsTo(olga))[0], 'still-meeting')
  valued(await answerStillMeetingByLink(token, 'take-break'))
  expect(await getIsOnBreak()).toBe(true)
  valued(await setRole(olga, { personId: nia.id, role: 'organizer' }))
  const handover = {
    successorId: nia.id,
    hosts: 'Nia',
    contactEmail: nia.email,
    revision: (await getSite()).revision,
  }
  valued(await setRole(olga, { personId: olga.id, role: 'member', handover }))
  expect(await getStillMeetingPage(token)).toBeNull()

  // Nia tidies up, and starts again on Tuesdays.
  const successor = { ...nia, role: 'organizer' } as const
  const mailsBefore = (await mailbox(regular.email)).length
  for (const event of await db().event.findMany({ where: { date: { gt: '2031-04' } } }))
    valued(await unpublishEvent(successor, event.id))
  valued(await editSeries(successor, id, 0, seriesInput({ ...typed, weekday: 'TU' })))
  await waitUntil('2032-06-20')
  expect(await mailbox(regular.email)).toHaveLength(mailsBefore)

  valued(await resumeSeries(successor, id))
  await waitUntil('2032-07-05')
  expect((await dates()).filter((date) => date.endsWith('published'))).toEqual([
    '#01 2031-01-09 published',
    '#02 2031-02-13 published',
    '#03 2031-03-13 published',
    '#04 2032-07-13 published',
    '#05 2032-08-10 published',
    '#06 2032-09-14 published',
  ])
  expect(await countInvitations(subscriber)).toBe(invitations + 1)
  expect((await mailbox(regular.email))[0]?.text).toContain('July 13')
  expect(await getIsOnBreak()).toBe(false)
})

it('takes a weekly and a monthly series through a planned summer, after which only the weekly one meets', async () => {
  await setClock(Date.parse('2031-06-04T12:00:00Z'))
  const { olga, id: monthly, regular, subscriber } = await aGroup()
  const call = { title: 'Call #01', repeat: 'weekly', weekday: 'TU', from: '2031-06-10', inviteDays: 'automatic' }
  const { id: weekly } = valued(await createSeries(olga, seriesInput(call)))
  const titleOn = async (date: string) => (await eventOn(date)).title
  // The weekly invitations are due only days ahead, so the jobs run more often where emails are counted.
  const often = { everyDays: 2 }
  for (const date of ['2031-06-10', '2031-06-12', '2031-06-17']) await holdMeeting(olga, date)

  for (const id of [weekly, monthly])
    valued(await takeSeriesBreak(olga, id, { from: '2031-07-01', backOn: '2031-09-01', emailInvited: true }))
  await holdMeeting(olga, '2031-06-24')
  const mailsBeforeSummer = (await mailbox(subscriber.email)).length
  await waitUntil('2031-07-12', often)
  await waitUntil('2031-08-25')
  expect(await getIsOnBreak()).toBe(true)
  expect(await mailbox(subscriber.email)).toHaveLength(mailsBeforeSummer)
  expect((await dates()).filter((date) => / 2031-0[78]|cancelled/.test(date))).toEqual([])
  expect([await titleOn('2031-09-02'), await titleOn('2031-09-11')]).toEqual(['Call #04', 'Coffee Chat #02'])

  // No one presses Resume.
  await waitUntil('2031-09-02', often)
  expect(await getIsOnBreak()).toBe(false)
  expect(await mailbox(subscriber.email)).toHaveLength(mailsBeforeSummer + 2)
  expect((await mailbox(regular.email))[0]?.text).toContain('September')

  // Olga last touched the monthly series in June, but its break ended less than 90 days ago.
  for (const date of ['2031-09-02', '2031-10-14', '2031-11-25']) await holdMeeting(olga, date)
  expect(await questionsTo(olga)).toEqual([])
  await waitUntil('2031-12-04', often)
  expect(await getQuietSeries(olga)).toMatchObject([{ id: monthly }])

  const announcementsOf = (seriesId: string) => db().announcement.count({ where: { event: { seriesId } } })
  const [calls, chats] = [await announcementsOf(weekly), await announcementsOf(monthly)]
  await waitUntil('2032-01-01', often)
  expect([await announcementsOf(weekly), await announcementsOf(monthly)]).toEqual([calls + 4, chats])
  expect(await questionsTo(olga)).toHaveLength(1)
  expect((await dates()).filter((date) => !date.endsWith('published'))).toEqual([])
})

it('still asks about a series whose break is only planned', async () => {
  const { olga, id } = await aGroup()
  valued(await takeSeriesBreak(olga, id, { from: '2031-07-01', backOn: '2031-09-01' }))

  for (const date of ['2031-04-05', '2031-07-15']) {
    await setClock(Date.parse(date))
    await runSchedule()
    expect(await getQuietSeries(olga)).toMatchObject([{ id }])
  }
})

async function takePartOnBoard(eventId: string, ...names: string[]) {
  await createBoardIfMissing(db(), eventId, true)
  for (const name of names) await aGuest(eventId, name)
  await db().participant.updateMany({ where: { boardId: eventId }, data: { attended: true } })
}

async function discussFromOneLaptop(eventId: string) {
  await createBoardIfMissing(db(), eventId, true)
  await aTopic(await aGuest(eventId), eventId)
  await db().topic.updateMany({ data: { status: 'discussed' } })
  await db().participant.updateMany({ data: { attended: true } })
}

const checkSomeoneIn = (eventId: string) =>
  db().walkIn.create({ data: { id: newId(), eventId, name: 'Di', cameAt: new Date() } })

it.each([
  ['someone was checked in', checkSomeoneIn, 0],
  [
    'one guest waited in the call',
    (eventId: string) => db().rsvp.updateMany({ where: { eventId }, data: { cameAt: new Date(), cameOnline: true } }),
    1,
  ],
  ['two people were on the board', (eventId: string) => takePartOnBoard(eventId, 'Cy', 'Di'), 0],
  [
    'there is a draft of notes',
    (eventId: string) => db().notes.create({ data: { eventId, markdown: '', tree: {} } }),
    0,
  ],
  ['one person ran the board for the room', discussFromOneLaptop, 0],
  ['one person waited on the board', (eventId: string) => takePartOnBoard(eventId, 'Cy'), 1],
])('asks only a group that doesn’t meet, if at one of its last two dates %s', async (_, meet, questions) => {
  const { olga } = await aGroupInFebruary()
  await meet((await eventOn('2031-02-13')).id)

  await waitUntil('2031-04-01')

  expect(await questionsTo(olga)).toHaveLength(questions)
})

it('doesn’t ask right after a handover, or about a series that has ended', async () => {
  const { olga, id } = await aGroup()
  const nia = await aMember('Nia', 'organizer')
  valued(await endSeries(olga, id, { after: '2031-05-31', reason: 'Half a year is enough.' }))
  await waitUntil('2031-03-15')
  valued(
    await setRole(olga, {
      personId: olga.id,
      role: 'member',
      handover: { successorId: nia.id, hosts: 'Nia', revision: (await getSite()).revision },
    }),
  )

  await waitUntil('2031-07-01')

  expect(await questionsTo(nia)).toEqual([])
})

it('invites no one if the site was down while the series fell quiet', async () => {
  const { olga, subscriber } = await aGroup()
  await setClock(Date.parse('2031-04-05T12:00:00Z'))

  await runSchedule()
  await waitUntil('2031-04-09')

  expect(await dates()).toHaveLength(3)
  expect(await countInvitations(subscriber)).toBe(0)
  expect(await questionsTo(olga)).toHaveLength(1)
})

it('doesn’t send a new subscriber the invitation that went out before', async () => {
  const { olga } = await aQuietGroup()
  await db().announcement.create({ data: { eventId: (await eventOn('2031-04-10')).id, finishedAt: new Date() } })
  const late = await aSubscriber('late')

  await inviteNewSubscriber(late.id)
  await runDueJobs()

  expect(await mailbox(late.email)).toEqual([])
  expect(await getQuietSeries(olga)).toMatchObject([{ name: 'Coffee Chat' }])
})

it('stays quiet while an organizer only tidies up, and goes on after Carry on', async () => {
  const { olga, id, subscriber, token } = await aQuietGroup()
  const invitations = await countInvitations(subscriber)
  valued(await unpublishEvent(olga, (await eventOn('2031-03-13')).id))
  await waitUntil('2031-04-03')
  expect(await countInvitations(subscriber)).toBe(invitations)

  valued(await answerStillMeetingByLink(token, 'carry-on'))
  valued(await answerStillMeetingByLink(token, 'take-break'))
  expect(valued(await answerStillMeeting(olga, id, 'take-break'))).toEqual({ isOnBreak: false })
  expect(await getStillMeetingPage(token)).toMatchObject({ activity: 'running', ifBreak: null })
  expect(await getQuietSeries(olga)).toEqual([])
  await waitUntil('2031-04-12')
  expect(await countInvitations(subscriber)).toBe(invitations + 1)
  expect((await dates()).at(-1)).toBe('#07 2031-07-10 published')

  await waitUntil('2031-06-30')
  expect(await questionsTo(olga)).toHaveLength(1)
  await waitUntil('2031-07-05')
  expect(await questionsTo(olga)).toHaveLength(2)
  expect(await getStillMeetingPage(token)).toBeNull()
})

it('goes on by itself once the group meets', async () => {
  const { olga } = await aQuietGroup()
  await waitUntil('2031-04-11')

  await checkSomeoneIn((await eventOn('2031-04-10')).id)
  await runSchedule()

  expect(await getQuietSeries(olga)).toEqual([])
  expect((await dates()).at(-1)).toBe('#07 2031-07-10 published')
})

it('goes on when an organizer saves the series, but not when they end it later in the year', async () => {
  const { olga, id } = await aQuietGroup()
  valued(await endSeries(olga, id, { after: '2031-12-31', reason: 'One year.' }))
  expect(await getQuietSeries(olga)).toHaveLength(1)

  valued(await editSeries(olga, id, 1, seriesInput({ ...typed, ahead: '4' })))

  expect(await getQuietSeries(olga)).toEqual([])
  expect(await dates()).toHaveLength(7)
})

it('refuses the link of another series, and shows the question only to organizers', async () => {
  const { olga, regular, id, token } = await aQuietGroup()
  const other = valued(await createSeries(olga, seriesInput()))

  expect(codeOf(await answerStillMeetingByLink(token.replace(id, other.id), 'take-break'))).toBe('bad-link')
  expect(await getQuietSeries(regular)).toEqual([])
})

/** Two series with two seats. Ana and Bo are regulars of both, and Cy waits. Only the first has check-ins, always of Bo. */
const twoFullRooms = reusedWithItsTime(async () => {
  await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, cy] = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy')]
  const aRoom = async (title: string) => {
    const { id } = valued(await createSeries(olga, seriesInput({ ...typed, title, capacity: '2', ahead: '4' })))
    for (const regular of [ana, bo]) valued(await setOwnRegularStatus(regular, id, 'on'))
    await runDueJobs()
    const events = await db().event.findMany({ where: { seriesId: id }, orderBy: { date: 'asc' } })
    for (const event of events) valued(await rsvpAsMember(cy, event.id))
    return { id, events }
  }
  const counted = await aRoom('Counted #01')
  const uncounted = await aRoom('Uncounted #01')
  for (const { id, startsAt } of counted.events) await setCheckIn(db(), id, bo.id, startsAt)

  return { olga, ana, bo, cy, counted, uncounted, eventId: counted.events[1]?.id ?? '' }
})

it('frees the seat of a regular who has left a full room, and keeps everyone where no one is checked in', async () => {
  const { ana, cy, counted, uncounted } = await twoFullRooms()
  const seatsOf = async ({ id: personId }: Member) => {
    const where = {
      seriesId: counted.id,
      date: { gt: '2031-03' },
      rsvps: { some: { personId, status: 'going' as const } },
    }
    return (await db().event.findMany({ where })).map(({ date }) => date)
  }
  const questions = async () => (await mailbox(ana.email)).filter(({ subject }) => subject.startsWith('Still want'))
  await waitUntil('2031-02-14')
  expect(await db().seriesRegular.count()).toBe(4)

  // Ana was told of March. Two workers decide at once.
  await db().rsvp.updateMany({ where: { event: { date: '2031-03-13' } }, data: { invitationDue: false, sequence: 0 } })
  await setClock(Date.parse('2031-02-15T12:00:00Z'))
  await Promise.all([endRegularsWhoLeft(), endRegularsWhoLeft()])
  await runSchedule()
  expect([await seatsOf(ana), await seatsOf(cy)]).toEqual([['2031-03-13'], ['2031-04-10']])
  expect(await questions()).toMatchObject([
    { text: expect.stringContaining('You keep your seat for Thursday, March 13') },
  ])

  const token = tokenIn((await questions())[0], 'rejoin-series')
  expect(await getRejoinPageData(token)).toEqual({ name: 'Counted', isRegular: false })
  expect(codeOf(await rejoinSeriesByLink(token.replace(counted.id, uncounted.id)))).toBe('bad-link')
  for (const _press of [1, 2]) valued(await rejoinSeriesByLink(token))
  await waitUntil('2031-03-17')
  expect(await db().seriesRegular.count()).toBe(4)

  await db().person.update({ where: { id: ana.id }, data: { removedAt: new Date() } })
  expect(codeOf(await rejoinSeriesByLink(token))).toBe('bad-link')
})

type Rooms = Awaited<ReturnType<typeof twoFullRooms>>

it.each<[string, boolean, (rooms: Rooms) => Promise<unknown>]>([
  ['nothing excuses them', false, async () => null],
  ['they said yes', true, () => db().rsvp.updateMany({ data: { keptAt: new Date() } })],
  [
    'only a walk-in was checked in, and the others joined the call',
    true,
    async ({ bo, counted }) => {
      await db().event.updateMany({ data: { mode: 'hybrid' } })
      await db().rsvp.updateMany({ where: { personId: bo.id, cameAt: { not: null } }, data: { cameOnline: true } })
      for (const { id } of counted.events) await checkSomeoneIn(id)
    },
  ],
  ['they rated', true, () => db().rsvp.updateMany({ data: { rating: 4 } })],
  [
    'they had a role',
    true,
    ({ ana, eventId }) => db().eventRole.create({ data: { eventId, personId: ana.id, role: 'host' } }),
  ],
  [
    'a date was canceled',
    true,
    ({ eventId: id }) => db().event.update({ where: { id }, data: { status: 'cancelled' } }),
  ],
  [
    'people waited only for seats online',
    true,
    async ({ cy }) => {
      await db().event.updateMany({ data: { mode: 'hybrid', separateSeats: true, onlineSeats: 1 } })
      await db().rsvp.updateMany({ where: { personId: cy.id }, data: { mode: 'online' } })
    },
  ],
  [
    'they got their seat on the last day',
    true,
    async ({ ana, cy, eventId }) => {
      for (const guest of [cy, ana]) valued(await cancelRsvpAsMember(guest, eventId))
      for (const guest of [ana, cy]) valued(await undoCancelAsMember(guest, eventId))
    },
  ],
  [
    'their RSVPs were imported after the first date',
    true,
    () => db().$executeRaw`UPDATE "Rsvp" SET "statusSince" = DEFAULT`,
  ],
  [
    'they were an organizer',
    true,
    async ({ olga, ana }) => {
      for (const role of ['organizer', 'member'] as const) valued(await setRole(olga, { personId: ana.id, role }))
    },
  ],
])('after two empty seats, if %s, a regular stays: %s', async (_, stays, change) => {
  const rooms = await twoFullRooms()
  await setClock(Date.parse('2031-02-13T12:00:00Z'))
  await change(rooms)

  await setClock(Date.parse('2031-02-16T12:00:00Z'))
  await workers['remind-guests']({}, { attempt: 1, last: false })

  expect(await isRegular(db(), rooms.counted.id, rooms.ana.id)).toBe(stays)
})

it('books no canceled date again when a regular unsubscribes and presses Undo', async () => {
  const { ana, counted, eventId } = await twoFullRooms()
  const token = makeUnsubscribeToken((await aSubscriber('ana')).id)
  valued(await cancelRsvpAsMember(ana, eventId))

  for (const action of ['unsubscribe', 'undo'] as const)
    valued(await applySubscriptionLinkAction(token, action, regularSeats))
  await runDueJobs()

  expect(await isRegular(db(), counted.id, ana.id)).toBe(true)
  expect(await db().rsvp.findFirst({ where: { eventId, personId: ana.id } })).toMatchObject({ status: 'cancelled' })
})

it('books no canceled date again when a regular stops the series and presses Undo', async () => {
  const { ana, counted, eventId } = await twoFullRooms()
  valued(await cancelRsvpAsMember(ana, eventId))

  for (const action of ['stop', 'undo'] as const)
    valued(await setOwnSeriesStopped(ana, { seriesId: counted.id, action }))
  await runDueJobs()

  expect(await isRegular(db(), counted.id, ana.id)).toBe(true)
  expect(await db().rsvp.findFirst({ where: { eventId, personId: ana.id } })).toMatchObject({ status: 'cancelled' })
})

async function unsubscribeInEmailApp(token: string): Promise<void> {
  const request = new Request(`http://127.0.0.1:3000/api/unsubscribe/${token}`, { method: 'POST' })
  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  const answer = await withRequestContext(context, () => unsubscribe(request, { params: Promise.resolve({ token }) }))
  expect(answer.status).toBe(200)
}

it('books no canceled date again when a regular rejoins after a one-click unsubscribe', async () => {
  const { ana, counted, uncounted, eventId } = await twoFullRooms()
  valued(await setOwnRegularStatus(ana, uncounted.id, 'off'))
  valued(await cancelRsvpAsMember(ana, eventId))
  await runDueJobs()
  await unsubscribeInEmailApp(makeUnsubscribeToken((await aSubscriber('ana')).id))
  await runDueJobs()

  const mail = (await mailbox(ana.email)).find(({ text }) => text.includes('You unsubscribed'))
  valued(await rejoinSeriesByLink(tokenIn(mail, 'rejoin-series')))
  await runDueJobs()

  expect(await isRegular(db(), counted.id, ana.id)).toBe(true)
  expect(await db().rsvp.findFirst({ where: { eventId, personId: ana.id } })).toMatchObject({ status: 'cancelled' })
})

it('frees the seats that a regular wasn’t told of when they turn off Count me in by default', async () => {
  const { ana, cy, counted, eventId } = await twoFullRooms()

  valued(await setOwnRegularStatus(ana, counted.id, 'off'))

  expect(await db().rsvp.findMany({ where: { personId: ana.id, event: { seriesId: counted.id } } })).toMatchObject([
    { eventId: counted.events[0]?.id },
  ])
  expect(await db().rsvp.findFirst({ where: { eventId, personId: cy.id } })).toMatchObject({ status: 'going' })
})

it('sends a regular of two series one email with two buttons after a one-click unsubscribe, and others none', async () => {
  const { ana } = await twoFullRooms()
  const tokens = [await aSubscriber('ana'), await aSubscriber('cy')].map(({ id }) => makeUnsubscribeToken(id))

  for (const token of [...tokens, ...tokens]) await unsubscribeInEmailApp(token)
  await runDueJobs()

  const mails = await db().localMail.findMany({ where: { subject: 'We’ve stopped saving you seats' } })
  expect(mails).toMatchObject([{ recipient: ana.email }])
  expect(mails[0]?.text.match(/\/rejoin-series\//g)).toHaveLength(2)
})

it.each([
  ['in-person', true],
  ['hybrid', true],
  ['online', false],
])('if only the board shows who came to two %s dates, a regular who isn’t on it stays: %s', async (mode, stays) => {
  const { ana, bo, uncounted } = await twoFullRooms()
  await db().event.updateMany({ data: { mode } })
  for (const { id } of uncounted.events) await takePartOnBoard(id, 'Bo', 'Someone')
  await db().participant.updateMany({ where: { name: 'Bo' }, data: { personId: bo.id } })

  await setClock(Date.parse('2031-02-16T12:00:00Z'))
  await endRegularsWhoLeft()

  expect(await isRegular(db(), uncounted.id, ana.id)).toBe(stays)
})
