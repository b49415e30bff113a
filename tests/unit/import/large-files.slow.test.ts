import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readCsv } from '#domains/import/formats/csv'
import { calendarOf, readFiles } from '#tests/support/text/imports'

beforeEach(() => void vi.spyOn(process, 'constrainedMemory').mockReturnValue(512 * 2 ** 20))
afterEach(() => void vi.restoreAllMocks())

const boardOf = (cards: object[]) => JSON.stringify({ lists: [], cards })

it('keeps nothing of a row’s empty end', async () => {
  expect(await readCsv(`a,,b${','.repeat(16_000)}`)).toMatchObject({ value: [{ cells: ['a', '', 'b'] }] })
})

it.each([
  ['a.csv', 'Line 2 is over 1 MB', `Email\n${','.repeat(1_100_000)}`],
  ['a.csv', '500 columns', `Email,Name\na@example.org${','.repeat(600)}x`],
  ['a.csv', '2,000,000 cells', `${','.repeat(499)}x\n`.repeat(4001)],
  ['a.csv', '1,500,000 lines', '\r'.repeat(1_500_001)],
  ['a.md', '1,500,000 lines', '\n'.repeat(1_500_001)],
  ['a.json', '1,000,000 values', '['.repeat(1_000_001)],
  ['a.json', '200,000 objects', `[${'{},'.repeat(200_001)}`],
  ['a.json', '1,000 topics', boardOf(Array(1001).fill({ name: 'Tea' }))],
  ['a.opml', '100,000 problems', `<opml>${'<outline/>'.repeat(100_001)}`],
  ['a.ics', '100,000 values', calendarOf([`CATEGORIES:${'a,'.repeat(100_000)}`])],
])('refuses %s with “%s”', async (name, message, text) => {
  await expect(readFiles({ [name]: text })).rejects.toThrow(message)
})

it('counts neither archived cards nor what is inside a text', async () => {
  const cards = [{ name: 'Tea', other: `"${'{'.repeat(200_001)}` }, ...Array(1001).fill({ closed: true })]
  expect((await readFiles({ 'a.json': boardOf(cards) })).found.topics).toBe(1)
})
