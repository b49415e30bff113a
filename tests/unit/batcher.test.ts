import { expect, it } from 'vitest'
import { Batcher } from '#lib/db/transaction-batcher'

/** Pushes these items in one turn. An item's key is its first letter. */
async function batchesOf(items: string[], work: (items: string[]) => string[] | null) {
  const batches: string[] = []
  const idle = Promise.withResolvers<void>()
  const batcher = new Batcher<string, string>({
    size: 3,
    keyOf: (item) => item.charAt(0),
    work: async (batch) => {
      batches.push(batch.join(' '))
      return work(batch)
    },
    onIdle: idle.resolve,
  })
  const answers = await Promise.all(items.map((item) => batcher.push(item).catch(({ message }: Error) => message)))
  await idle.promise
  return { batches, answers }
}

const loud = (items: string[]) => items.map((item) => item.toUpperCase())

it('fills batches in order, and keeps items with the same key apart', async () => {
  expect(await batchesOf(['a1', 'a2', 'b', 'c', 'd', 'e'], loud)).toEqual({
    batches: ['a1 b', 'a2 c d', 'e'],
    answers: ['A1', 'A2', 'B', 'C', 'D', 'E'],
  })
})

it('tries the items of a refused batch one by one', async () => {
  const { batches, answers } = await batchesOf(['a', 'b'], (items) => (items.length > 1 ? null : loud(items)))
  expect([batches, answers]).toEqual([
    ['a b', 'a', 'b'],
    ['A', 'B'],
  ])
})

it('fails only the item that causes an error', async () => {
  const { answers } = await batchesOf(['a', 'b', 'c'], (items) => {
    if (items.includes('b')) throw new Error('bad')
    return loud(items)
  })
  expect(answers).toEqual(['A', 'bad', 'C'])
})

it('fails a whole batch at once if the database is unreachable', async () => {
  const found = await batchesOf(['a', 'b'], () => {
    throw new Error('Connection terminated')
  })
  expect(found).toEqual({ batches: ['a b'], answers: ['Connection terminated', 'Connection terminated'] })
})
