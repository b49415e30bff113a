import { expect, it } from 'vitest'
import { heapOptionsOf } from '../../../lib/cli/bootstrap/heap-options.mjs'

const gigabyte = 2 ** 30

it.each([undefined, '', '--max-old-space-size=256'])('limits the young generation beside %j', (NODE_OPTIONS) => {
  expect(heapOptionsOf({ NODE_OPTIONS }, 4 * gigabyte)).toEqual(['--max-semi-space-size=16'])
})

it.each(['--max-semi-space-size=64', '--no-warnings --max_semi_space_size=8', '--max-heap-size=300'])(
  'leaves the size to an operator who sets %s',
  (NODE_OPTIONS) => expect(heapOptionsOf({ NODE_OPTIONS }, 4 * gigabyte)).toEqual([]),
)

it.each([0.5, 1])('leaves the size to Node with %d GB, where it chooses no more', (memory) => {
  expect(heapOptionsOf({}, memory * gigabyte)).toEqual([])
})
