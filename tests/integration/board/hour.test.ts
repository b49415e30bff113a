import { expect, it } from 'vitest'
import { type Actor, visitor } from '#lib/auth/actor'
import { getBoard, getDiscussedTopics } from '#lib/board/queries'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, accepted, aMember as aMemberWith, aTopic, endTimebox, run } from '#tests/support/board'
import { aMember } from '#tests/support/factories'

const minute = 60_000

/**
 * A board on which these topics were discussed in order, for this many minutes each, the first one in two timeboxes.
 */
async function aTalk(spent: Record<string, number>, proposed = Object.keys(spent)) {
  const boardId = await aBoard()
  const { claim: moderator } = await aMemberWith('Mo', 'organizer')
  const ids = new Map<string, string>()
  for (const title of proposed) ids.set(title, await aTopic(moderator, boardId, title))
  accepted(await run(moderator, boardId, { type: 'set-phase', phase: 'discussing' }))
  for (const [at, [title, minutes]] of Object.entries(spent).entries()) {
    const topicId = ids.get(title) ?? ''
    accepted(await run(moderator, boardId, { type: 'start-topic', topicId }))
    if (at === 0) {
      await endTimebox(boardId)
      await getBoard(moderator, boardId)
      accepted(await run(moderator, boardId, { type: 'continue-topic' }))
    }
    accepted(await run(moderator, boardId, { type: 'finish-topic' }))
    await db().topic.update({ where: { boardId_id: { boardId, id: topicId } }, data: { spentMs: minutes * minute } })
  }
  await db().board.update({ where: { id: boardId }, data: { version: { increment: 1 } } })
  const close = async () => accepted(await run(moderator, boardId, { type: 'set-phase', phase: 'closed' }))
  return { boardId, moderator, ids, close }
}

it('lists the discussed topics of a closed board in order, with their minutes', async () => {
  const { boardId, close } = await aTalk({ Tea: 12, Naps: 5, Looks: 0 }, ['Looks', 'Never', 'Naps', 'Tea'])
  expect(await getDiscussedTopics(visitor, boardId)).toBeNull()
  await close()
  expect(await getDiscussedTopics(visitor, boardId)).toEqual([
    { title: 'Tea', spentMs: 12 * minute, continued: 1, table: null },
    { title: 'Naps', spentMs: 5 * minute, continued: 0, table: null },
  ])
})

it('leaves out what a moderator has hidden', async () => {
  const { boardId, moderator, ids, close } = await aTalk({ Rudetopic: 4 })
  accepted(await run(moderator, boardId, { type: 'hide', what: 'topic', targetId: ids.get('Rudetopic') ?? '' }))
  await close()
  const olga = await aMember('Olga', 'organizer')
  for (const actor of [visitor, olga] as Actor[]) {
    expect(await getDiscussedTopics(actor, boardId)).toMatchObject([
      { title: 'Hidden by a moderator', spentMs: 4 * minute },
    ])
  }
})

it('is null without a board or discussed topics, and for drafts unless an organizer asks', async () => {
  expect(await getDiscussedTopics(visitor, newId())).toBeNull()
  const idle = await aTalk({})
  await idle.close()
  expect(await getDiscussedTopics(visitor, idle.boardId)).toBeNull()
  const { boardId, close } = await aTalk({ Tea: 1 })
  await close()
  await db().event.update({ where: { id: boardId }, data: { status: 'draft' } })
  expect(await getDiscussedTopics(visitor, boardId)).toBeNull()
  expect(await getDiscussedTopics(await aMember('Ana'), boardId)).toBeNull()
  expect(await getDiscussedTopics(await aMember('Olga', 'organizer'), boardId)).toHaveLength(1)
})
