import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { writeInBatches } from '#domains/import/content/write-context'

const lengthOf = (length: number) => length
const prepare = async (length: number) => length

it('writes all items in order, in batches of at most 10, and fewer if they are long', async () => {
  const lengths = [30_000, 30_001, ...Array.from({ length: 13 }, (_, at) => at)]
  const batches: number[][] = []
  await writeInBatches(lengths, { lengthOf, prepare, write: async (batch) => void batches.push(batch) })
  expect([batches.map(({ length }) => length), batches.flat()]).toEqual([[2, 10, 3], lengths])
})

it('prepares the next batch during a write, and lets the write end before it fails', async () => {
  const steps: string[] = []
  const done = writeInBatches([50_000, 1], {
    lengthOf,
    async prepare(length) {
      steps.push(`prepare ${length}`)
      if (length === 1) throw new Error('Refused')
    },
    async write() {
      await nextTurn()
      steps.push('written')
    },
  })
  await expect(done).rejects.toThrow('Refused')
  expect(steps).toEqual(['prepare 50000', 'prepare 1', 'written'])
})

it('fails if a write does', async () => {
  const write = () => Promise.reject(new Error('Deadlock'))
  await expect(writeInBatches([1], { lengthOf, prepare, write })).rejects.toThrow('Deadlock')
})
