import { expect, it } from 'vitest'
import { joinBoard } from '#domains/board/commands'
import { getBoard } from '#domains/board/queries'
import { getEventRatings } from '#domains/notes/feedback/feedback'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, accepted, aMember, aTopic, codeOf, run } from '#tests/integration/support/board'

/** A closed board with two remaining topics and the participants Ana, Bo and Cy. */
async function closedBoard() {
  const boardId = await aBoard()
  const mo = await aMember('Mo', 'organizer')
  const people = await Promise.all(['Ana', 'Bo', 'Cy'].map((name) => aMember(name)))
  for (const { claim } of people) accepted(await joinBoard(claim, boardId, { id: newId(), name: 'x' }, null))
  const topics = [await aTopic(mo.claim, boardId, 'Tea'), await aTopic(mo.claim, boardId, 'Naps')] as const
  accepted(await run(mo.claim, boardId, { type: 'set-phase', phase: 'closed' }))
  return { boardId, mo, people, topics }
}

it('stores one rating per participant, however often it is sent and from however many tabs', async () => {
  const { boardId, people } = await closedBoard()
  const [ana] = people
  if (!ana) throw new Error('Nobody is here.')
  await Promise.all([1, 2, 3, 4].map((value) => run(ana.claim, boardId, { type: 'rate', value })))
  accepted(await run(ana.claim, boardId, { type: 'rate', value: 5 }))
  const { me, ratings } = accepted(await getBoard(ana.claim, boardId))
  expect({ mine: me?.rating, ratings }).toEqual({ mine: 5, ratings: { count: 1, values: null } })
  for (const { claim } of people.slice(1)) accepted(await run(claim, boardId, { type: 'rate', value: 2 }))
  expect(await getEventRatings(boardId)).toEqual({ count: 3, values: [0, 2, 0, 0, 1] })
})

it('refuses ratings from people who did not take part, and later than a week after closing', async () => {
  const { boardId, people } = await closedBoard()
  const late = await aMember('Late')
  expect(codeOf(await run(late.claim, boardId, { type: 'rate', value: 3 }))).toBe('board-closed')
  await db().board.update({
    where: { id: boardId },
    data: { closedAt: new Date(Date.now() - 8 * 86_400_000), version: { increment: 1 } },
  })
  const [ana] = people
  expect(codeOf(await run(ana?.claim ?? late.claim, boardId, { type: 'rate', value: 3 }))).toBe('rating-over')
  expect(await getEventRatings(boardId)).toBeNull()
})

it('lets a moderator who has not joined drop a topic, once, and shows everyone that it was dropped', async () => {
  const { boardId, people, topics } = await closedBoard()
  const olga = await aMember('Olga', 'organizer')
  const order = { type: 'drop-topic', topicId: topics[1] } as const
  expect(codeOf(await run(people[0]?.claim ?? olga.claim, boardId, order))).toBe('not-moderator')
  const twice = await Promise.all([run(olga.claim, boardId, order), run(olga.claim, boardId, order)])
  expect(twice.map(codeOf).sort()).toEqual(['accepted', 'dropped-already'])
  const nobody = { sessionId: null, guest: null }
  const shown = accepted(await getBoard(nobody, boardId)).topics
  expect(shown.find(({ id }) => id === topics[1])?.dropped).toBe(true)
  expect(shown.find(({ id }) => id === topics[0])?.dropped).toBeUndefined()
})
