import { describe, expect, it } from 'vitest'
import {
  durationText,
  formatMinutesSeconds,
  normalizeNoteInput,
  spokenDurationText,
  voteVisibilityText,
} from '#components/board/parts/labels-and-formatting.ts'
import { splitAtLinks } from '#lib/markdown/segments'

describe('words for times', () => {
  it('rounds up to the next second', () => {
    expect([0, 1, 1_000, 186_000, 3_720_000, -5].map(formatMinutesSeconds)).toEqual([
      '0:00',
      '0:01',
      '0:01',
      '3:06',
      '1:02:00',
      '0:00',
    ])
  })

  it('sound natural', () => {
    expect([0, 1_000, 60_000, 186_000].map(spokenDurationText)).toEqual([
      'no time',
      '1 second',
      '1 minute',
      '3 minutes 6 seconds',
    ])
    expect([300, 60, 90].map(durationText)).toEqual(['5 minutes', '1 minute', '1:30'])
  })
})

describe('splitAtLinks', () => {
  it('leaves out the period and the bracket after an address', () => {
    expect(splitAtLinks('See (https://example.org/a?b=1). Or not')).toEqual([
      { text: 'See (' },
      { text: 'https://example.org/a?b=1', href: 'https://example.org/a?b=1' },
      { text: '). Or not' },
    ])
  })

  it('keeps a bracket that was opened within the address', () => {
    const address = 'https://example.org/wiki/Lean_(coffee)'
    expect(splitAtLinks(`(${address})`)).toEqual([{ text: '(' }, { text: address, href: address }, { text: ')' }])
  })

  it('only links http and https', () => {
    for (const text of ['javascript:alert(1)', 'data:text/html,x', 'ftp://example.org', 'https://', '//example.org'])
      expect(splitAtLinks(text)).toEqual([{ text }])
  })
})

describe('normalizeNoteInput', () => {
  it('turns a single address into a link, unless another kind was chosen', () => {
    expect(normalizeNoteInput('note', ' https://example.org/x ')).toEqual({
      kind: 'link',
      text: 'https://example.org/x',
    })
    expect(normalizeNoteInput('action', 'https://example.org')).toMatchObject({ kind: 'action' })
    expect(normalizeNoteInput('note', 'read https://example.org')).toMatchObject({ kind: 'note' })
  })
})

it('says who will see the votes, and whether with names', () => {
  expect(voteVisibilityText(true, false)).toBe('Votes are hidden until voting ends')
  expect(voteVisibilityText(true, true)).toBe('Votes are hidden until voting ends, then shown with names')
  expect(voteVisibilityText(false, true)).toBe('Votes are shown with names')
  expect(voteVisibilityText(false, false)).toBeUndefined()
})
