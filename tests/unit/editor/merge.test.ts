import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareTexts, mergeListFields, mergeTexts } from '#domains/site/rules-text-versions'

/** Each letter is a line. */
const text = (letters: string) => [...letters].join('\n')

describe('merging two texts', () => {
  it.each([
    ['changes to different lines', 'abc', 'Abc', 'abC', 'AbC', false],
    ['changes to neighboring lines', 'abc', 'Abc', 'aBc', 'ABc', false],
    ['a deletion and an addition', 'abc', 'ac', 'abcd', 'acd', false],
    ['the same change twice', 'abc', 'aBc', 'aBc', 'aBc', false],
    ['an addition that holds the other', 'a', 'ab', 'abc', 'abc', false],
    ['a change to a deleted line', 'abc', 'ac', 'aBc', 'aBc', false],
    ['an addition among deleted lines', 'abcd', 'abXcd', 'ad', 'aXd', false],
    ['two changes to one line', 'abc', 'aXc', 'aYc', 'aXYc', true],
    ['two additions at the end', 'a', 'aX', 'aY', 'aXY', true],
    ['two beginnings', '', 'X', 'Y', 'XY', true],
  ])('joins %s', (_what, base, theirs, mine, merged, overlaps) => {
    expect(mergeTexts(text(base), text(theirs), text(mine))).toEqual({ text: text(merged), overlaps })
  })

  const edits = fc.array(fc.constantFrom('keep', 'keep', 'delete', 'change', 'add'), { minLength: 8, maxLength: 8 })
  const base = [...'abcdefgh']
  const edited = (plan: string[], who: string) =>
    base.flatMap((line, at) => ({ keep: [line], change: [who + at], add: [line, who + at] })[plan[at] ?? ''] ?? [])

  it('keeps each new line in order, and no line that either has removed', async () => {
    await fc.assert(
      fc.property(edits, edits, (one, other) => {
        const [theirs, mine] = [edited(one, 'T'), edited(other, 'M')]
        const merged = mergeTexts(base.join('\n'), theirs.join('\n'), mine.join('\n')).text.split('\n')
        const staying = (line: string) => !base.includes(line) || (theirs.includes(line) && mine.includes(line))
        for (const side of [theirs, mine])
          expect(merged.filter((line) => side.includes(line))).toEqual(side.filter(staying))
      }),
    )
  })

  it('keeps both of two long texts that have nothing in common', () => {
    const [first = '', theirs = '', mine = ''] = ['a', 'b', 'c'].map((letter) => text(letter.repeat(3_000)))
    expect(mergeTexts(first, theirs, mine).text).toBe(`${theirs}\n${mine}`)
  })
})

describe('merging lists', () => {
  it('gives a list the lines of both', () => {
    const [opened, theirs] = [
      { title: 'Tea', photos: 'one' },
      { title: 'Coffee', photos: 'one\ntwo' },
    ]
    expect(mergeListFields(opened, theirs, { title: 'Tea', photos: 'one\r\nthree' })).toEqual({
      photos: 'one\ntwo\nthree',
    })
  })

  it('leaves a list alone if the lines that it started with are unknown', () => {
    expect(mergeListFields({}, { photos: 'two' }, { photos: 'three' })).toEqual({})
  })
})

describe('comparing two texts', () => {
  const shown = (before: string, after: string) =>
    compareTexts(before, after).map(
      ({ kind, pieces }) => `${kind} ${pieces.map(({ text, marked }) => (marked ? `<${text}>` : text)).join('')}`,
    )

  it('has nothing for equal texts', () => expect(shown('a', 'a')).toEqual([]))

  it('marks the words that differ', () => {
    expect(shown('Ben said so', 'Someone said so')).toEqual(['removed <Ben> said so', 'added <Someone> said so'])
  })

  it('leaves out lines that are far from a change', () => {
    expect(shown(text('abcdefghij'), text('abcdeXfghij'))).toEqual([
      'gap ',
      'same d\ne',
      'added X',
      'same f\ng',
      'gap ',
    ])
  })
})
