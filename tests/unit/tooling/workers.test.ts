import { expect, it } from 'vitest'
import { workersFor } from '#tests/support/runner/workers'

const gb = 2 ** 30

it.each([
  [1, 2, 2, 2, 100],
  [2, 4, 2, 2, 100],
  [2, 64, 2, 2, 100],
  [4, 16, 4, 2, 200],
  [8, 8, 5, 2, 250],
  [8, 16, 8, 4, 400],
  [96, 512, 16, 8, 800],
])(
  'gives %i cores with %i GB %i workers, %i browsers and %i connections',
  (cores, memory, vitest, browsers, databaseConnections) => {
    expect(workersFor({ cores, memoryBytes: memory * gb })).toEqual({ vitest, browsers, databaseConnections })
  },
)

it('takes a forced number on any machine', () => {
  const forcing = (forced: string) => workersFor({ cores: 2, memoryBytes: 4 * gb, forced })

  expect(forcing('8')).toEqual({ vitest: 8, browsers: 4, databaseConnections: 400 })
  expect(forcing('1')).toEqual({ vitest: 1, browsers: 1, databaseConnections: 100 })
  expect(forcing('').vitest).toBe(2)
})

it.each(['0', '-1', '2.5', '50%', 'many', '1000'])('refuses to force %s workers', (forced) => {
  expect(() => workersFor({ cores: 2, memoryBytes: 4 * gb, forced })).toThrow('Write a number from 1 to 99')
})
