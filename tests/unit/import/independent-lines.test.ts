import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { readPeople } from '#domains/import/people/read-people-file'
import type { ImportOptions } from '#domains/import/schema'
import { newId } from '#lib/ids'

const names = ['Ana Lima', 'Bo Berg', 'Cy Chen', 'Di Dunn', 'Ed Eze', 'Fa Fox', 'Hu Hill']
const emailOf = (name: string) => `${name.split(' ')[0]?.toLowerCase()}@example.org`

/** In `line`, N is the name, @ the address and 1 the number. In `remark`, W stands for its words. */
type Shape = { header?: string; line: string; remark: string }

const shapes = fc.constantFrom<Shape>(
  ...['@', 'N <@>', 'N - @', 'N: @', '@ (N)', '- N @'].flatMap((line) => [
    { line, remark: ' (W)' },
    { line, remark: ' - W' },
  ]),
  { line: 'N, @', remark: ', W' },
  { line: '1. N, @', remark: ', W' },
  { line: 'N\t@', remark: '\tW' },
  { header: 'Email', line: '@', remark: ' (W)' },
  { header: 'Name,Email,Notes', line: 'N,@,', remark: 'W' },
)

const guests = { eventId: newId() }
const options = fc.constantFrom<ImportOptions>({}, { askAboutWords: true }, guests, { ...guests, askAboutWords: true })

function linesOf({ header, line, remark }: Shape, remarks: readonly string[]): string[] {
  const people = remarks.map((words, at) => {
    const name = names[at] ?? ''
    const person = line
      .replace('1', String(at + 1))
      .replace('N', name)
      .replace('@', emailOf(name))
    return person + (words && remark.replace('W', words))
  })
  return header ? [header, ...people] : people
}

/** The status of each person, by their address. */
async function resultsOf(lines: readonly string[], chosen: ImportOptions): Promise<Record<string, string>> {
  const read = await readPeople(Buffer.from(lines.join('\n')), chosen)
  if (!read.ok) throw new Error(read.failure.message)

  return Object.fromEntries(read.value.people.entries.flatMap(({ email, status }) => (email ? [[email, status]] : [])))
}

it('imports everyone, whatever other line without an address stands among them', async () => {
  const harmless = [
    'Gus',
    'Gus Gray',
    'Former members',
    'Book Club (2)',
    'gus.example.org',
    '-----',
    'see you all soon',
  ]
  const mayBeNo = [
    ...['Gus cancelled', 'no email', 'Deleted User', 'Gus Gray (cancelled)', 'Gus: not coming', '- Gus cancelled'],
    ...['Note: these unsubscribed', 'Cancelled: Gus', 'Our members, duplicates removed', 'Gus has no email'],
  ]
  const cases = fc.record({
    shape: shapes,
    count: fc.integer({ min: 2, max: 6 }),
    line: fc.constantFrom(...harmless, ...mayBeNo),
    position: fc.nat(),
    blankAbove: fc.boolean(),
    blankBelow: fc.boolean(),
    chosen: options,
  })

  const property = fc.property(cases, async ({ shape, count, line, position, blankAbove, blankBelow, chosen }) => {
    const lines = linesOf(shape, Array(count).fill(''))
    const at = position % (lines.length + 1)
    const isAmongPeople = at > (shape.header ? 1 : 0) && at < lines.length
    // There, a line that may say no makes its paragraph wait.
    fc.pre(!(mayBeNo.includes(line) && isAmongPeople && blankAbove && !blankBelow))

    const inserted = [...(blankAbove ? [''] : []), line, ...(blankBelow ? [''] : [])]
    const everyone = Object.fromEntries(names.slice(0, count).map((name) => [emailOf(name), 'yes']))
    expect(await resultsOf(lines.toSpliced(at, 0, ...inserted), chosen)).toEqual(everyone)
  })
  await fc.assert(property, { seed: 1, numRuns: 1000 })
})

it('lets one person’s remark change no one else’s result, and imports those without one', async () => {
  const remark = fc.constantFrom(
    ...['', '', 'vegan', 'will be late', 'first time', 'can’t make it', 'speaker in May', 'paid', '555-010-0100'],
    ...['unsubscribed', 'not coming this time', 'asked to be removed'],
  )
  const cases = fc.tuple(shapes, fc.array(remark, { minLength: 2, maxLength: 7 }), fc.nat(), remark, options)

  const property = fc.property(cases, async ([shape, remarks, position, other, chosen]) => {
    // For programs, a column of a table is still judged as a whole.
    fc.pre(chosen.askAboutWords === true || !/^[,\t]/.test(shape.remark))

    const at = position % remarks.length
    const before = await resultsOf(linesOf(shape, remarks), chosen)
    const after = await resultsOf(linesOf(shape, remarks.with(at, other)), chosen)
    const changed = emailOf(names[at] ?? '')
    expect({ ...after, [changed]: '' }).toEqual({ ...before, [changed]: '' })

    for (const [row, words] of remarks.entries()) if (!words) expect(before[emailOf(names[row] ?? '')]).toBe('yes')
  })
  await fc.assert(property, { seed: 1, numRuns: 1000 })
})
