import { expect, it, onTestFinished } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { readBoard } from '#domains/board/store/read'
import { viewBoard } from '#domains/board/view/view'
import { db } from '#lib/db/client'
import { aHub } from '#tests/integration/board/hub'
import { aBoard, accepted, aGuest, aMember, aTopic, run, stranger, watch } from '#tests/integration/support/board'
import { fromNow, hour } from '#tests/support/community/factories'

/** A board with one early vote, whose event is still to come. */
async function withEarlyVote() {
  const boardId = await aBoard()
  const [ana, bo] = [await aGuest(boardId, 'Ana'), await aGuest(boardId, 'Bo')]
  const topicId = await aTopic(ana, boardId)
  accepted(await run(ana, boardId, { type: 'vote', topicId }))
  return { boardId, topicId, bo }
}

async function startedAgo(id: string, ms: number): Promise<void> {
  await db().event.update({ where: { id }, data: { startsAt: fromNow(-ms), endsAt: fromNow(hour - ms) } })
}

const shownVotes = async (boardId: string) => accepted(await getBoard(stranger, boardId)).topics[0]?.votes

it('hides the counts with the first vote after the start, while the board still collects topics', async () => {
  const { boardId, topicId, bo } = await withEarlyVote()
  await startedAgo(boardId, 60_000)
  accepted(await run(bo, boardId, { type: 'vote', topicId }))
  const found = await readBoard(db(), boardId)
  expect(found && viewBoard(found.board, 'moderator')).toMatchObject({
    phase: 'collecting',
    voting: true,
    votesHidden: true,
  })
  const { claim: mo } = await aMember('Mo', 'organizer')
  accepted(await run(mo, boardId, { type: 'set-phase', phase: 'voting' }))
  expect(await shownVotes(boardId)).toBeUndefined()
  accepted(await run(mo, boardId, { type: 'set-phase', phase: 'discussing' }))
  expect(await shownVotes(boardId)).toBe(2)
})

it('shows early votes until the start, and hides them then without anyone acting', async () => {
  const { boardId } = await withEarlyVote()
  expect(await shownVotes(boardId)).toBe(1)
  await startedAgo(boardId, 60_000)
  expect(await shownVotes(boardId)).toBeUndefined()
})

it('hides them on a wall that was opened before the start', async () => {
  const { boardId } = await withEarlyVote()
  await startedAgo(boardId, 60_000)
  const { central, look } = aHub()
  const wall = await watch(stranger, boardId, { central })
  onTestFinished(wall.close)
  look()
  expect((await wall.until(({ event }) => event === 'patch')).data).toMatchObject({ set: { votesHidden: true } })
})

it('keeps the counts of open votes, and of a board that no one used during its event', async () => {
  const [open, unused] = [await withEarlyVote(), await withEarlyVote()]
  const { claim: mo } = await aMember('Mo', 'organizer')
  accepted(await run(mo, open.boardId, { type: 'change-settings', settings: { votesHidden: false } }))
  await startedAgo(open.boardId, 60_000)
  accepted(await run(open.bo, open.boardId, { type: 'vote', topicId: open.topicId }))
  await startedAgo(unused.boardId, 2 * hour)
  expect([await shownVotes(open.boardId), await shownVotes(unused.boardId)]).toEqual([2, 1])
})

it('tells open pages when the notes are published', async () => {
  const boardId = await aBoard()
  const { central, look } = aHub()
  const phone = await watch(stranger, boardId, { central })
  onTestFinished(phone.close)
  expect((await phone.until(({ event }) => event === 'presence')).data).toMatchObject({ meeting: { hasNotes: false } })
  await db().notes.create({ data: { eventId: boardId, markdown: 'Notes', tree: {}, status: 'published' } })
  look()
  const told = await phone.until(({ data }) => JSON.stringify(data).includes('"hasNotes":true'))
  expect(told.event).toBe('presence')
})

it('tells open pages at once when a draft of the notes appears, and when it is shared', async () => {
  const boardId = await aBoard()
  const phone = await watch(stranger, boardId, { central: aHub().central })
  onTestFinished(phone.close)
  const told = (isComing: boolean) =>
    phone.until(({ data }) => JSON.stringify(data).includes(`"notesAreComing":${isComing}`))
  await told(false)

  await db().notes.create({ data: { eventId: boardId, markdown: 'Notes', tree: {} } })
  expect((await told(true)).event).toBe('presence')

  phone.seen.length = 0
  await db().notes.updateMany({ data: { sharedAt: new Date() } })
  expect((await told(false)).event).toBe('presence')
})
