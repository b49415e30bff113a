import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { ImportOptions } from '#domains/import/schema'
import { newId } from '#lib/ids'
import { readFiles } from '#tests/support/text/imports'
import { a, b, c, columnsOfLists, listOf, writtenLists } from './lists-of-people.ts'

const paste = (text: string, options: ImportOptions = {}) => readFiles({ '': text }, options)

const address = /\w+@example\.org/g

/** What these lists have besides addresses that says nothing about anyone: names, headers, labels, “and”, and numbering. */
const harmless = [
  /\b(?:ana|lima|bo|berg|cy|chen|name|email|mailto|to|cc|from|an|and|und)\b/gi,
  /^ ?(?:\d[.)]|[a-z]\)|[[(]\d[\])]|#\d|\d -)/gm,
  /[\s,;:<>()[\]"“”'*.•-]/g,
]

function hasOtherWords(text: string): boolean {
  const rest = harmless.reduce((left, part) => left.replace(part, ''), text.replace(address, ''))
  return rest !== '' || text.includes('[ ]')
}

/** An open question stops the whole import, which the integration tests check. */
async function expectAskedAndNothingLost(text: string, options: ImportOptions) {
  const { questions, rows, problems } = await paste(text, options)
  const shown = JSON.stringify([rows.map(({ email }) => email), problems])

  if (hasOtherWords(text)) expect(questions, text).not.toEqual([])
  expect(
    text.match(address)?.filter((one) => !shown.includes(one)),
    text,
  ).toEqual([])
}

describe.each([
  ['subscribers', {}],
  ['guests', { eventId: newId() }],
])('no %s beside other words come in without an answer, and no address disappears', (_kind, options) => {
  it.each(writtenLists)('in %j', (text) => expectAskedAndNothingLost(text, options))

  it.each(columnsOfLists)('under %s: %s', (header, values) =>
    expectAskedAndNothingLost(listOf(header, values.split('|')), options),
  )

  it('in any mix of shapes, remarks and lines', async () => {
    const shape = fc.constantFrom(
      ...['@', 'N <@>', '"N" <@>', "'N' <@<mailto:@>>", 'N (@)', 'N - @', 'N: @', '@ (N)', 'Berg, N <@>'],
      ...['- N @', 'N, @', '1. N, @', 'N\t@', 'N,@,'],
    )
    const words = fc.constantFrom(
      ...['vegan', 'will be late', 'can’t make it', 'paid', '555-010-0100', 'Peruttu', 'zqw', '❌', '2024'],
      ...['unsubscribed', 'not coming this time', 'asked to be removed', 'Gus Gray', 'Former members', 'no email'],
    )
    // L is the person's line, and W the words.
    const places = fc.constantFrom(
      'L (W)',
      'L - W',
      'L, W',
      'L\tW',
      'L\n  W!',
      'L\n\n## W\n',
      'W: L',
      'W:\nL',
      'L\nW: @',
    )
    const remark = fc.tuple(places, words)
    const person = fc.tuple(shape, fc.option(remark, { freq: 2 }), fc.constantFrom('\n', '\n', '\n\n', ', ', ';\r\n '))
    const list = fc.tuple(
      fc.constantFrom('', '', 'To: ', 'Email\n', 'Name,Email\n', 'Unsubscribed:\n'),
      fc.array(person, { minLength: 1, maxLength: 3 }),
    )

    const property = fc.property(list, async ([top, people]) => {
      const written = people.map(([line, beside, separator], at) => {
        const [name = '', email = ''] = [['Ana', 'Bo', 'Cy'][at], [a, b, c][at]]
        const [place = 'L', said = ''] = beside ?? []
        return place.replace('L', line.replace('N', name)).replace('W', said).replaceAll('@', email) + separator
      })
      const text = top + written.join('')
      // These read like a name, as the exceptions below do.
      fc.pre(!/(?:Peruttu|Gus Gray)[,;] .*</.test(text))

      await expectAskedAndNothingLost(text, options).catch((error) => {
        // A refusal imports no one either.
        if (!/no email addresses|never closed/.test(error.message)) throw error
      })
    })
    await fc.assert(property, { seed: 1, numRuns: 400 })
  })
})

it.each([
  [`People who left\nName,Email\nBo,${b}`, { title: 'People who left', rows: [{ name: 'Bo' }] }],
  [`Stop <${b}>`, { rows: [{ name: 'Stop' }] }],
  [`Bo Berg Peruttu ${b}`, { rows: [{ name: 'Bo Berg Peruttu' }] }],
])('can’t tell the words in %j from a title or a name, and shows them as that', async (text, shown) => {
  expect(await paste(text)).toMatchObject({ ...shown, questions: [] })
})

it.each([`Exported by ${c}\nName,Email\nAna,${a}\nBo,${b}`, `Exported by ${c}\nEmail\n${a}\n${b}`])(
  'names the address in the title of %j, and doesn’t import it',
  async (text) => {
    const { rows, said } = await paste(text)

    expect(rows.map(({ email }) => email)).toEqual([a, b])
    expect(said).toEqual([expect.stringContaining(c)])
  },
)
