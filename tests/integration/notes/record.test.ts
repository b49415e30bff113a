import { expect, it } from 'vitest'
import { joinBoard } from '#domains/board/commands'
import { setPrivacy } from '#domains/board/privacy'
import { getBoard } from '#domains/board/queries'
import { getEarlierTopics } from '#domains/board/queries-carry-over'
import { createSeries } from '#domains/events/series/commands'
import { getBoardExportFile } from '#domains/export/queries'
import { getFeed } from '#domains/feeds/queries'
import { getBoardPrivacyInfo } from '#domains/notes/board-privacy'
import { publishNotes } from '#domains/notes/editing/commands'
import { draftNotesFromBoard } from '#domains/notes/editing/commands-draft-from-board'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { getNotes } from '#domains/notes/queries'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import {
  aBoard,
  accepted,
  aGuest,
  aGuestOfRoom,
  aMember,
  aTopic,
  codeOf,
  run,
  stranger,
  watch,
} from '#tests/integration/support/board'
import { aMeeting } from '#tests/integration/support/closed-meeting'
import { deliver } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { fromNow, hour } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const said = 'The outage was our fault'
const formats = ['md', 'csv', 'json'] as const

/** Zelda proposes, votes, writes and takes on an action. The board is closed, and its draft is made. */
async function aMeetingWith(settings: { notesHidden?: true; chathamHouse?: true; votesNamed?: true; votesEach?: 3 }) {
  const meeting = await aMeeting()
  const { eventId, olga } = meeting
  const { endsAt } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  await db().event.update({ where: { id: eventId }, data: { endsAt: fromNow(hour) } })
  accepted(await run(olga.claim, eventId, { type: 'change-settings', settings }))
  const [zelda, bo] = [await aGuest(eventId, 'Zelda'), await aGuestOfRoom(eventId, 'Bo')]
  const [topicId, left] = [await aTopic(zelda, eventId, 'Outages'), await aTopic(zelda, eventId, 'Left over')]
  const other = await aTopic(bo, eventId, 'Clocks')
  accepted(await run(zelda, eventId, { type: 'offer-intro', topicId: other }))
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'voting' }))
  accepted(await run(zelda, eventId, { type: 'vote', topicId }))
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'discussing' }))
  accepted(await run(olga.claim, eventId, { type: 'start-topic', topicId }))
  accepted(await run(zelda, eventId, { type: 'add-line', topicId, kind: 'takeaway', text: said }))
  accepted(
    await run(bo, eventId, { type: 'add-line', topicId, kind: 'action', text: 'Fix it', ownerId: zelda.guest ?? '' }),
  )
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'closed' }))
  await db().event.update({ where: { id: eventId }, data: { endsAt } })
  await draftNotesFromBoard(eventId)
  return { ...meeting, zelda, bo, left }
}

const filesFor = async (claim: typeof stranger, eventId: string) =>
  Promise.all(formats.map(async (format) => accepted(await getBoardExportFile(claim, eventId, format)).text))

it('keeps the notes of a board from people who did not take part, also on an open stream', async () => {
  const { eventId, bo, olga } = await aMeetingWith({ votesEach: 3 })
  const outsiders = [stranger, (await aMember('Sam')).claim]
  for (const claim of outsiders) expect(accepted(await getBoard(claim, eventId)).lines).toHaveLength(2)
  const open = await watch(stranger, eventId)
  const before = await open.until(({ event }) => event === 'snapshot')

  await transaction((tx) => setPrivacy(tx, eventId, { notesHidden: true }))
  expect((await open.until(({ event }) => event === 'patch')).data).toHaveProperty('lines')
  open.close()
  for (const claim of outsiders) {
    expect(JSON.stringify([await getBoard(claim, eventId), await filesFor(claim, eventId)])).not.toContain(said)
    expect(codeOf(await joinBoard(claim, eventId, { id: newId(), name: 'Sam' }, null))).toBe('board-closed')
  }
  const since = { version: (before.data.view as { version: number }).version - 3, kind: 'public' }
  const resumed = await watch(stranger, eventId, { since })
  await resumed.until(({ event }) => event === 'presence')
  resumed.close()
  expect(JSON.stringify(resumed.seen)).not.toContain(said)
  for (const claim of [bo, olga.claim]) for (const file of await filesFor(claim, eventId)) expect(file).toContain(said)
})

/** Everything that shows what was said at a meeting, for every kind of reader. */
async function everythingOf({
  eventId,
  slug,
  organizer,
  olga,
  bo,
  zelda,
  left,
}: Awaited<ReturnType<typeof aMeetingWith>>) {
  const { markdown, revision } = await db().notes.findUniqueOrThrow({ where: { eventId } })
  accepted(await publishAndSendNow(organizer, eventId, { markdown, revision }))
  await emailNotesToGuests(eventId)
  await deliver()
  const next = await aBoard()
  await db().event.update({ where: { id: next }, data: { startsAt: new Date('2026-02-01T18:00:00Z') } })
  const waiting = accepted(await getEarlierTopics(olga.claim, next))
  accepted(await run(olga.claim, next, { type: 'carry-in', fromBoardId: eventId, fromTopicId: left }))
  const found: Record<string, unknown> = {
    notes: await getNotes(visitor, slug),
    feed: await getFeed(),
    emails: await db().localMail.findMany(),
    waiting,
    carried: accepted(await getEarlierTopics(olga.claim, next)).carried,
  }
  for (const [who, claim] of Object.entries({ visitor: stranger, participant: bo, moderator: olga.claim })) {
    const { topics, lines, acts } = accepted(await getBoard(claim, eventId))
    Object.assign(found, { [`${who} board`]: [topics, lines, acts], [`${who} files`]: await filesFor(claim, eventId) })
  }
  const names = new RegExp(`Zelda|${zelda.guest}`)
  return Object.keys(found).filter((place) => names.test(JSON.stringify(found[place])))
}

it('names people without the Chatham House Rule', async () => {
  expect(await everythingOf(await aMeetingWith({ votesNamed: true }))).toEqual(
    expect.arrayContaining(['notes', 'waiting', 'carried', 'participant board', 'moderator files']),
  )
})

it('attaches no name to what was said under the Chatham House Rule', async () => {
  const meeting = await aMeetingWith({ chathamHouse: true, votesNamed: true })
  expect(await everythingOf(meeting)).toEqual([])
  expect((await filesFor(meeting.zelda, meeting.eventId)).join()).not.toContain('Zelda')
})

it('gives the names of participants only to editors of the notes', async () => {
  const { eventId, moderator, member } = await aMeetingWith({ chathamHouse: true })
  expect(await getBoardPrivacyInfo(moderator, eventId)).toMatchObject({
    ...{ chathamHouse: true, notesHidden: false, hasNotes: true },
    names: expect.arrayContaining(['Zelda', 'Bo']),
  })
  expect(await getBoardPrivacyInfo(member, eventId)).toBeNull()
})

it('leaves the board as it is when a program publishes, unless it says otherwise', async () => {
  const { eventId, organizer } = await aMeetingWith({ votesEach: 3 })
  const linesInPublic = async () => accepted(await getBoard(stranger, eventId)).lines.length
  accepted(await publishNotes(organizer, eventId, { markdown: 'Reviewed.', revision: 0 }))
  expect(await linesInPublic()).toBe(2)
  const hidden = { markdown: 'Reviewed.', board: { notesHidden: true } }
  expect(codeOf(await publishNotes(organizer, eventId, { ...hidden, revision: 0 }))).toBe('edited-meanwhile')
  expect(await linesInPublic()).toBe(2)
  accepted(await publishNotes(organizer, eventId, { ...hidden, revision: 1 }))
  expect(await linesInPublic()).toBe(0)
})

it('gives the editor the calls of other events and series, but only for an organizer', async () => {
  const { eventId, organizer, moderator } = await aMeeting()
  const ofEvents = 'https://meet.example.org/events'
  const ofSeries = 'https://meet.example.org/series'
  accepted(await createSeries(organizer, seriesInput({ joinUrl: ofSeries })))
  await db().event.updateMany({ data: { joinUrl: ofEvents } })
  await db().event.update({ where: { id: eventId }, data: { joinUrl: 'https://meet.example.org/own' } })

  expect((await getBoardPrivacyInfo(organizer, eventId))?.callUrls).toEqual([ofEvents, ofSeries])
  expect((await getBoardPrivacyInfo(moderator, eventId))?.callUrls).toEqual([])
})
