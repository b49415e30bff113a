import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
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

it('names the first twelve fields of JSON that a link has no place for', async () => {
  const others = Object.fromEntries([...'AabcdefghijklmN'].map((name) => [name, 1]))
  const links = [{ Title: 'Brewing tea', URL: 'https://example.org/tea', '': 1, ...others }]

  const { found, problems } = await readFiles({ 'a.json': JSON.stringify(links) })

  expect(found.resources).toBe(1)
  expect(problems).toContainEqual(
    expect.objectContaining({ message: expect.stringMatching(/: a, b, c, d, e, f, g, h, i, j, k, l\.$/) }),
  )
})

describe('on a server that is sold with 1 GB', () => {
  beforeEach(() => void vi.spyOn(process, 'constrainedMemory').mockReturnValue(960 * 2 ** 20))

  it.each([
    ['values', Array(1_299_000).fill(1)],
    ['objects', Array(499_000).fill({})],
  ])('reads JSON with more %s', async (_, positions) => {
    const links = [{ title: 'Brewing tea', url: 'https://example.org/tea', positions }]

    expect((await readFiles({ 'a.json': JSON.stringify(links) })).found.resources).toBe(1)
  })

  it('reads a longer row of CSV', async () => {
    const read = await readCsv(`Email,Remark\na@example.org,${'x'.repeat(4_900_000)}`)

    expect(read.ok && read.value.map(({ cells }) => cells[0])).toEqual(['Email', 'a@example.org'])
  })

  it.each([
    ['a.csv', 'Line 2 is over 5 MB', `Email\n${','.repeat(5_100_000)}`],
    ['a.json', '1,300,000 values', '['.repeat(1_300_001)],
    ['a.json', '500,000 objects', `[${'{},'.repeat(500_001)}`],
  ])('refuses %s with “%s”', async (name, message, text) => {
    await expect(readFiles({ [name]: text })).rejects.toThrow(message)
  })
})
