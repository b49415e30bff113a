import { expect, it } from 'vitest'
import { withEarlyMatch } from '#components/search/shorten-excerpt.ts'

const match = { text: 'Paxos', match: true }
const plain = (text: string) => ({ text, match: false })

it.each([
  [`… ${'Long ago. '.repeat(5)}Then <b>`, '… Long ago. Long ago. Then <b>'],
  ['… Then ', '… Then '],
  ['Long ago. '.repeat(9), 'Long ago. '.repeat(9)],
  [`… ${'茶'.repeat(40)}`, '… '],
])('shows %j before the match as %j', (before, shown) =>
  expect(withEarlyMatch([plain(before), match])).toEqual([plain(shown), match]),
)

it('keeps an excerpt without a match', () => {
  const parts = [plain(`… ${'Long ago. '.repeat(9)}`)]

  expect(withEarlyMatch(parts)).toEqual(parts)
})
