import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { mergeListFields, mergeTexts, withMyLines } from '#domains/site/rules-merge-texts'
import { compareTexts } from '#domains/site/rules-text-versions'

/** Each letter is a line. */
const text = (letters: string) => [...letters].join('\n')

describe('merging two texts', () => {
  it.each([
    ['changes to different lines', 'abc', 'Abc', 'abC', 'AbC'],
    ['changes to neighboring lines', 'abc', 'Abc', 'aBc', 'ABc'],
    ['a deletion and an addition', 'abc', 'ac', 'abcd', 'acd'],
    ['a deletion and a change to its neighbor', 'abc', 'ac', 'abC', 'aC'],
    ['a change and an addition above it', 'ab', 'aB', 'aXb', 'aXB'],
    ['the same change twice', 'abc', 'aBc', 'aBc', 'aBc'],
    ['an addition that holds the saved one', 'a', 'ab', 'abc', 'abc'],
    ['an addition that the saved one holds', 'a', 'abc', 'ab', 'abc'],
    ['two additions at the end', 'a', 'aX', 'aY', 'aXY'],
    ['two beginnings', '', 'X', 'Y', 'XY'],
  ])('joins %s', (_what, base, saved, mine, merged) => {
    expect(mergeTexts(text(base), text(saved), text(mine))).toEqual({ text: text(merged), overlaps: [] })
  })

  it.each([
    ['a change to a cut line', 'abc', 'ac', 'aBc', 'ac', 'aBc'],
    ['an addition among cut lines', 'abcd', 'ad', 'abXcd', 'ad', 'abXcd'],
    ['the deletion of a changed line', 'abc', 'aBc', 'ac', 'aBc', 'ac'],
    ['a second change to one line', 'abc', 'aXc', 'aYc', 'aXc', 'aYc'],
    ['a cut line that has moved', 'abcde', 'acde', 'acdeb', 'acde', 'acdeb'],
  ])('keeps the saved lines, and offers %s', (_what, base, saved, mine, merged, used) => {
    const result = mergeTexts(text(base), text(saved), text(mine))
    expect(result.text).toBe(text(merged))
    expect(result.overlaps.map((overlap) => withMyLines(result.text, overlap))).toEqual([text(used)])
  })

  it('only offers a line that was saved and cut again since the base', () => {
    expect(mergeTexts('a', 'a', text('aXY'), [text('aX')])).toEqual({
      text: text('aY'),
      overlaps: [{ at: 1, saved: [], mine: ['X'] }],
    })
  })

  const edits = fc.array(fc.constantFrom('keep', 'keep', 'delete', 'change', 'add'), { minLength: 8, maxLength: 8 })
  const base = [...'abcdefgh']
  const edited = (plan: string[], who: string) =>
    base.flatMap((line, at) => ({ keep: [line], change: [who + at], add: [line, who + at] })[plan[at] ?? ''] ?? [])

  it('keeps each saved change, brings back no cut line, and has or offers each of my new lines', async () => {
    await fc.assert(
      fc.property(edits, edits, fc.nat(7), (one, other, turn) => {
        const [saved, unmoved] = [edited(one, 'T'), edited(other, 'M')]
        const mine = [...unmoved.slice(turn), ...unmoved.slice(0, turn)]
        const { text, overlaps } = mergeTexts(base.join('\n'), saved.join('\n'), mine.join('\n'))
        const merged = text.split('\n')
        const isNew = (line: string) => !base.includes(line)

        expect(merged.filter((line) => line.startsWith('T'))).toEqual(saved.filter(isNew))
        expect(merged.filter((line) => !isNew(line) && !saved.includes(line))).toEqual([])
        expect([...merged, ...overlaps.flatMap(({ mine }) => mine)]).toEqual(expect.arrayContaining(mine.filter(isNew)))
        for (const { at, saved } of overlaps) expect(merged.slice(at, at + saved.length)).toEqual(saved)
      }),
      { numRuns: 1_000 },
    )
  })

  it('keeps texts apart that have too many lines to compare quickly', () => {
    const base = text('ab'.repeat(10_000))
    const [saved, mine] = [`First\n${base}`, `${base}\nLast`]
    expect(mergeTexts(base, saved, mine)).toMatchObject({ text: saved, overlaps: [{ mine: mine.split('\n') }] })
  })

  it('keeps the saved one of two long texts that have nothing in common', () => {
    const [first = '', saved = '', mine = ''] = ['a', 'b', 'c'].map((letter) => text(letter.repeat(3_000)))
    expect(mergeTexts(first, saved, mine)).toMatchObject({ text: saved, overlaps: [{ mine: mine.split('\n') }] })
  })
})

describe('merging texts with headings', () => {
  /** A capital is a topic, `_` the heading Takeaways, `!` a title, and any other letter an item. */
  const headings: Record<string, string> = { _: '### Takeaways', '!': '# Title' }
  const notes = (letters: string) =>
    [...letters]
      .map((one) => (/[a-z]/.test(one) ? `- ${one}` : `\n${headings[one] ?? `## ${one}`}\n`))
      .join('\n')
      .replace(/\n{3,}/g, '\n\n')
      .trim()

  it.each([
    ['my line at the end with their new topic', 'AaBb', 'AaBbCc', 'AaBbx', 'AaBbxCc'],
    ['my note with their takeaway', 'Aa', 'Aa_t', 'Aax', 'Aax_t'],
    ['two first takeaways', 'AaBb', 'Aa_tBb', 'Aa_xBb', 'Aa_txBb'],
    ['my takeaway with the cut of another', 'Aa_tBb', 'AaBb', 'Aa_tBb_x', 'AaBb_x'],
    ['my line with their new order', 'AaBb', 'BbAa', 'AaBbx', 'BbxAa'],
    ['my line with their new heading', 'AaBb', 'AaRb', 'AaBbx', 'AaRbx'],
    ['their line with my new heading', 'AaBb', 'AaBbt', 'AaRb', 'AaRbt'],
    ['my line with their title', 'AaBb', '!AaBb', 'AaxBb', '!AaxBb'],
    ['my cut with their move of the line', 'AaBbc', 'AacBb', 'AaBb', 'AaBb'],
    ['my cut with their move of its topic', 'AaBbcCd', 'BbcAaCd', 'AaBbCd', 'BbAaCd'],
    ['my rewording with their move of the line', 'AaBbc', 'AacBb', 'AaBbx', 'AaBbx'],
    ['two new topics', 'Aa', 'AaTt', 'AaXx', 'AaTtXx'],
  ])('joins %s', (_what, base, saved, mine, merged) => {
    expect(mergeTexts(notes(base), notes(saved), notes(mine))).toEqual({ text: notes(merged), overlaps: [] })
  })

  it.each([
    ['my line in a topic that they cut', 'AaBb', 'Aa', 'AaBbx', 'Aa', 'AaBbx'],
    ['my takeaway in a topic that they cut', 'AaBbCc', 'AaCc', 'AaBb_xCc', 'AaCc', 'AaBb_xCc'],
    ['my line in a topic that they replaced', 'AaBb', 'AaTt', 'AaBbx', 'AaTt', 'AaTtBbx'],
    ['my line in a topic that they joined with another', 'AaBb', 'Aab', 'AaBbx', 'Aab', 'AaBbx'],
    ['my cut of a topic that they added to', 'AaBb', 'AaBbt', 'Aa', 'AaBt', 'Aa'],
    ['my place for a line that both moved', 'AaBbCcd', 'AadBbCc', 'AaBbdCc', 'AadBbCc', 'AaBbdCc'],
    ['my heading for a topic that both renamed', 'Aa', 'Ta', 'Xa', 'Ta', 'Xa'],
    ['only the line that both reworded', 'Aabc', 'Aatc', 'Axyz', 'Axtz', 'Axyz'],
  ])('offers %s', (_what, base, saved, mine, merged, used) => {
    const result = mergeTexts(notes(base), notes(saved), notes(mine))
    expect(result.text).toBe(notes(merged))
    expect(result.overlaps.map((overlap) => withMyLines(result.text, overlap).trim())).toEqual([notes(used)])
  })

  it('knows an underlined heading, and takes none from a code block', () => {
    const [tea, cake] = ['Tea\n---\n\n```\n## Code\n```', 'Cake\n----\n\n- Plum']
    expect(mergeTexts(`${tea}\n\n${cake}`, `${cake}\n\n${tea}`, `${tea}\nGreen\n\n${cake}`)).toEqual({
      text: `${cake}\n\n${tea}\nGreen`,
      overlaps: [],
    })
  })
})

describe('merging lists', () => {
  it('gives a list the lines of both', () => {
    const [opened, theirs] = [
      { title: 'Tea', photos: 'one' },
      { title: 'Coffee', photos: 'one\ntwo' },
    ]
    expect(mergeListFields(opened, theirs, { title: 'Tea', photos: 'one\r\nthree' })).toEqual({
      photos: { text: 'one\ntwo\nthree', overlaps: [] },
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
