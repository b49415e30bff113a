import { expect, it, onTestFinished, vi } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { onBoardChange } from '#domains/board/write/change-listeners'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, aGuest, aTopic } from '#tests/integration/support/board'
import { switchToCopyOf } from '#tests/integration/support/database-template'
import { valued } from '#tests/support/community/factories'

async function aBoardWithGuest() {
  const boardId = await aBoard()
  return { boardId, guest: await aGuest(boardId) }
}

it('fills a template once, and shows no copy what was done in another', async () => {
  const recipe = { key: newId(), start: 'migrated', fill: vi.fn(aBoardWithGuest) } as const
  const first = await switchToCopyOf(recipe)
  await aTopic(first.guest, first.boardId, 'In the first copy')

  const { boardId, guest } = await switchToCopyOf(recipe)
  await aTopic(guest, boardId, 'In the second copy')

  expect(recipe.fill).toHaveBeenCalledOnce()
  expect(await db().topic.count()).toBe(1)
  expect(valued(await getBoard(guest, boardId)).topics).toMatchObject([{ title: 'In the second copy' }])
})

it('reports a change of a board that had the same version in another copy', async () => {
  const recipe = { key: newId(), start: 'migrated', fill: aBoardWithGuest } as const
  const first = await switchToCopyOf(recipe)
  await aTopic(first.guest, first.boardId)
  const { boardId, guest } = await switchToCopyOf(recipe)
  const listener = vi.fn()
  onTestFinished(onBoardChange(listener))

  await aTopic(guest, boardId)

  expect(listener).toHaveBeenCalledOnce()
})
