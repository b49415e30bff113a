import { expect, it } from 'vitest'
import { joinBoard } from '#domains/board/commands'
import { clearBoardAttendance } from '#domains/board/commands-attendance'
import type { Claim } from '#domains/board/context/guest-cookie'
import { getBoard, getPublicTopicsOfEvent } from '#domains/board/queries'
import { countAttendance } from '#domains/events/attendance/store'
import { getBoardExportFile } from '#domains/export/queries'
import { getBoardPrivacyInfo } from '#domains/notes/board-privacy'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aGuestOfRoom, aMember, aTopic, codeOf, joins, run, watch } from '#tests/integration/support/board'
import { actorOf } from '#tests/integration/support/closed-meeting'
import { anEvent, day, fromNow, hour } from '#tests/support/community/factories'

// Everyone here is of the room, so taking part is all that they lack. onlookers.test.ts has the others.

const secret = 'Half of my team has to go'

/** An upcoming event whose board has a private note. `startIn` moves it. */
async function aPrivateMeeting() {
  const { id } = await anEvent({ notesHidden: true, chathamHouse: true })
  const olga = await aMember('Olga', 'organizer')
  const topicId = await aTopic(olga.claim, id)
  accepted(await run(olga.claim, id, { type: 'add-line', topicId, kind: 'note', text: secret }))
  const startIn = (ms: number) =>
    db().event.update({ where: { id }, data: { startsAt: fromNow(ms), endsAt: fromNow(ms + hour) } })
  const setPhase = async (phase: 'voting' | 'discussing' | 'closed') =>
    accepted(await run(olga.claim, id, { type: 'set-phase', phase }))
  /** Whether the board and its export have the note. They must agree. */
  const reads = async (claim: Claim) => {
    const onBoard = JSON.stringify(accepted(await getBoard(claim, id))).includes(secret)
    expect(accepted(await getBoardExportFile(claim, id, 'json')).text.includes(secret)).toBe(onBoard)
    return onBoard
  }
  const opensPage = async ({ claim }: { claim: Claim }) =>
    accepted(await joinBoard(claim, id, { id: newId(), name: 'A member', member: true, watching: true }, null))
  return { id, olga, topicId, startIn, setPhase, reads, opensPage }
}

const aSeat = (eventId: string, personId: string, more: object = {}) =>
  db().rsvp.create({ data: { id: newId(), eventId, personId, status: 'going', queuedAt: new Date(), ...more } })

it('counts joining and acting during the meeting, also after the event is moved', async () => {
  const { id, topicId, startIn, setPhase, reads, opensPage } = await aPrivateMeeting()
  const [early, voter, watcher] = [await aGuestOfRoom(id), await aGuestOfRoom(id), await aMember('Wes')]
  accepted(await run(early, id, { type: 'vote', topicId }))
  await aSeat(id, watcher.personId)
  await startIn(-60_000)
  await opensPage(watcher)
  accepted(await run(voter, id, { type: 'vote', topicId }))
  const everyone = [await aGuestOfRoom(id), voter, early, watcher.claim]
  expect(await Promise.all(everyone.map(reads))).toEqual([true, true, false, false])
  const watched = accepted(await getBoard(watcher.claim, id))
  expect(watched).toMatchObject({ kind: 'participant', notesWithheld: true, people: { length: 5 } })

  await setPhase('closed')
  await startIn(-10 * day)
  expect(await Promise.all(everyone.map(reads))).toEqual([true, true, false, false])
  expect(accepted(await getBoard(watcher.claim, id)).people).toEqual([])
})

it('does not count being done with voting, which an early voter’s page says by itself', async () => {
  const { id, startIn, setPhase, reads } = await aPrivateMeeting()
  const early = await aGuestOfRoom(id)
  await startIn(-60_000)
  await setPhase('voting')
  accepted(await run(early, id, { type: 'set-done', done: true }))
  expect(accepted(await getBoard(early, id)).done).toBe(1)
  expect(await reads(early)).toBe(false)
})

it('does not count rating the meeting, or joining again, once the board is closed', async () => {
  const { id, startIn, setPhase, reads } = await aPrivateMeeting()
  const early = await aGuestOfRoom(id)
  await startIn(-60_000)
  await setPhase('closed')
  accepted(await run(early, id, { type: 'rate', value: 5 }))
  accepted(await joinBoard(early, id, { id: newId(), name: 'Bo' }, null))
  expect(await reads(early)).toBe(false)
})

it('sends the notes of an early discussion to the open stream of someone who joins it', async () => {
  const { id, setPhase, opensPage } = await aPrivateMeeting()
  const wes = await aMember('Wes')
  await aSeat(id, wes.personId)
  await setPhase('discussing')
  await opensPage(wes)
  const open = await watch(wes.claim, id)
  await open.until(({ event }) => event === 'presence')
  expect(JSON.stringify(open.seen)).not.toContain(secret)
  await joins(wes, id)
  const { data } = await open.until((frame) => JSON.stringify(frame).includes(secret))
  open.close()
  expect(data).toMatchObject({ kind: 'participant', view: { notesWithheld: false } })
})

it.each([
  [16, false],
  [14, true],
])('%i minutes before the start, joining and voting count, and the board is live: %s', async (minutes, counts) => {
  const { id, topicId, startIn, reads } = await aPrivateMeeting()
  const voter = await aGuestOfRoom(id)
  await startIn(minutes * 60_000)
  accepted(await run(voter, id, { type: 'vote', topicId }))

  expect([await reads(voter), await reads(await aGuestOfRoom(id))]).toEqual([counts, counts])
  expect(await getPublicTopicsOfEvent(visitor, id)).toMatchObject({ live: counts })
})

it('does not take voting that starts days ahead for the meeting', async () => {
  const { id, topicId, setPhase, reads } = await aPrivateMeeting()
  await setPhase('voting')
  const voter = await aGuestOfRoom(id)
  accepted(await run(voter, id, { type: 'vote', topicId }))

  expect(await reads(voter)).toBe(false)
  expect(await getPublicTopicsOfEvent(visitor, id)).toMatchObject({ live: false })
})

it('keeps an early discussion’s notes and takeaways for those in it, until the board is used again', async () => {
  const { id, olga, startIn, setPhase, reads } = await aPrivateMeeting()
  await setPhase('discussing')
  const early = await aGuestOfRoom(id)
  await setPhase('closed')
  accepted(await run(early, id, { type: 'set-takeaway', text: 'Start on time' }))
  await startIn(-60_000)
  accepted(await run(early, id, { type: 'rate', value: 1 }))
  expect(await reads(early)).toBe(true)

  accepted(await run(olga.claim, id, { type: 'reopen' }))
  expect(await reads(early)).toBe(false)
  expect(await db().participant.count({ where: { rating: { not: null } } })).toBe(0)
})

it('gives an early discussion no right to the meeting, and no place in its count', async () => {
  const { id, topicId, startIn, setPhase, reads } = await aPrivateMeeting()
  await setPhase('discussing')
  const [absent, returning] = [await aGuestOfRoom(id), await aGuestOfRoom(id)]
  await startIn(-60_000)
  await aTopic(returning, id, 'Back again')
  const newcomer = await aGuestOfRoom(id)
  await setPhase('closed')

  expect(await Promise.all([absent, returning, newcomer].map(reads))).toEqual([false, true, true])
  expect(codeOf(await run(absent, id, { type: 'set-takeaway', text: 'Not there' }))).toBe('did-not-take-part')
  expect(codeOf(await run(absent, id, { type: 'add-topic-takeaway', topicId, text: 'No' }))).toBe('did-not-take-part')
  expect(codeOf(await run(absent, id, { type: 'add-line', topicId, kind: 'note', text: 'No' }))).toBe(
    'did-not-take-part',
  )
  expect(await countAttendance(db(), id)).toBe(2)
})

it('keeps the notes and the closing round for those who took part when the meeting runs over', async () => {
  const { id, startIn, setPhase, reads } = await aPrivateMeeting()
  await startIn(5 * 60_000)
  const punctual = await aGuestOfRoom(id)
  await startIn(-2 * hour)
  await setPhase('discussing')
  await setPhase('closed')

  expect(await reads(punctual)).toBe(true)
  accepted(await run(punctual, id, { type: 'set-takeaway', text: 'Worth the wait' }))
})

it('ends the acting moderator’s role when the event is postponed', async () => {
  const { id, startIn, reads } = await aPrivateMeeting()
  await startIn(-10 * 60_000)
  const acting = await aGuestOfRoom(id)
  accepted(await run(acting, id, { type: 'take-over' }))

  await startIn(7 * day)
  await transaction((tx) => clearBoardAttendance(tx, id))
  expect(await reads(acting)).toBe(false)
})

it.each(['the end', 'publishing'])('shows no notes to someone who joins an open board after %s', async (after) => {
  const { id, startIn, reads } = await aPrivateMeeting()
  await startIn(after === 'the end' ? -day / 2 : -10 * 60_000)
  const tree = { type: 'root', children: [] }
  if (after === 'publishing')
    await db().notes.create({ data: { eventId: id, markdown: 'Reviewed.', tree, status: 'published' } })
  const late = await aGuestOfRoom(id, 'Anyone')
  await aTopic(late, id, 'Let me in')
  expect(codeOf(await run(late, id, { type: 'take-over' }))).toBe('did-not-take-part')
  expect(await reads(late)).toBe(false)
})

it('counts a check-in without the board, but not a seat', async () => {
  const { id, startIn, setPhase, reads } = await aPrivateMeeting()
  const [came, absent] = [await aMember('Cam'), await aMember('Abe')]
  await aSeat(id, came.personId, { cameAt: new Date() })
  await aSeat(id, absent.personId)
  await setPhase('closed')
  await startIn(-day)
  expect([await reads(came.claim), await reads(absent.claim)]).toEqual([true, false])
})

it('keeps that a guest took part when they sign in', async () => {
  const { id, startIn, reads } = await aPrivateMeeting()
  const ana = await aMember('Ana')
  await joins(ana, id)
  await startIn(-60_000)
  const { guest } = await aGuestOfRoom(id)
  await startIn(-day)
  expect(await reads(ana.claim)).toBe(false)
  accepted(await joinBoard({ ...ana.claim, guest }, id, { id: newId(), name: 'Ana', merge: true }, null))
  expect(await reads(ana.claim)).toBe(true)
})

it('gives the editor the names of walk-ins, of people checked in from the waitlist, and of speakers', async () => {
  const { id, olga, startIn } = await aPrivateMeeting()
  await db().walkIn.create({ data: { id: newId(), eventId: id, name: 'Wanda', cameAt: new Date() } })
  await aSeat(id, (await aMember('Dorothy')).personId, { status: 'waitlisted', cameAt: new Date(), doorName: 'Dot' })
  await aSeat(id, (await aMember('Gustav')).personId)
  await aSeat(id, (await aMember('Canceled')).personId, { status: 'cancelled' })
  await db().eventRole.create({ data: { eventId: id, personId: (await aMember('Sam')).personId, role: 'speaker' } })
  await startIn(-day)
  await aGuestOfRoom(id, 'Late')
  const record = await getBoardPrivacyInfo(actorOf(olga, 'organizer'), id)
  expect(record?.names).toEqual(['Dorothy', 'Dot', 'Gustav', 'Olga', 'Sam', 'Wanda'])
})
