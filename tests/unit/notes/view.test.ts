import { describe, expect, it } from 'vitest'
import { buildNotesDraftMarkdown } from '#domains/notes/text/rules'
import { excerptOf, filterPhrasesQuotedInNotes, topicTitlesOf } from '#domains/notes/view'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const tree = (markdown: string) => renderMarkdownOrThrow(markdown).tree

describe('the summary of notes in a list', () => {
  it('names the topics, without those that were not discussed', () => {
    expect(topicTitlesOf(tree('## One *two*\n\n### Actions\n\n- x\n\n## Three\n\n## Not reached\n\n- y'))).toEqual([
      'One two',
      'Three',
    ])
  })

  it('uses the highest heading level', () => {
    expect(topicTitlesOf(tree('### One\n\n#### More\n\n### Two'))).toEqual(['One', 'Two'])
    expect(topicTitlesOf(tree('Only words.'))).toEqual([])
  })

  it('begins with the first words, cut at a word boundary', () => {
    expect(excerptOf(tree('## Left out\n\nWe met, and *talked*.'))).toBe('We met, and talked.')
    expect(excerptOf(tree('one two three four'), 10)).toBe('one two…')
    expect(excerptOf(tree('One, two, three'), 10)).toBe('One, two…')
  })

  it('keeps paragraphs and list items apart, unless they end in punctuation', () => {
    expect(excerptOf(tree('Ana runs\n\nBo reads\n\n- Tea\n  - Green\n- Naps'))).toBe(
      'Ana runs · Bo reads · Tea · Green · Naps',
    )
    expect(excerptOf(tree('We said “no.”\nPlans:\n\n- Tea'))).toBe('We said “no.” Plans: Tea')
    expect(excerptOf(tree('Ana runs\n\nBo reads'), 12)).toBe('Ana runs…')
    expect(excerptOf(tree('> Tea\n>\n> Naps\n\n1. Cups\n\n   Mugs\n\n2. Pots'))).toBe('Tea · Naps · Cups · Mugs · Pots')
  })

  it.each([
    ['a paragraph', 'We talk about queues\nand retries'],
    ['a paragraph with a forced break', 'We talk about queues  \nand retries'],
    ['a list item', '- We talk about queues\n  and retries'],
    ['a quote', '> We talk about *queues\n> and* retries'],
    ['code', '```\nWe talk about queues\nand retries\n```'],
    ['a table', '| We talk | about |\n| - | - |\n| queues | and retries |'],
  ])('puts no dot between the lines of %s', (_, markdown) => {
    expect(excerptOf(tree(markdown))).toBe('We talk about queues and retries')
  })
})

it('finds text of the board in its notes, including markup and URLs', () => {
  const words = [
    'Is *rust* a_b [ok]?',
    'See https://x.example.org/a_b(c) and more',
    'https://x.example.org/*a*',
    'Plain',
  ]
  const lines = words.slice(1).map((text) => ({ kind: 'note' as const, text }))
  const title = words[0] ?? ''
  const notes = tree(buildNotesDraftMarkdown([{ title, votes: 1, spentMs: 1, discussedOrder: 1, lines }]))
  expect(filterPhrasesQuotedInNotes(notes, [...words, 'Not there'])).toEqual(words)
  expect(filterPhrasesQuotedInNotes(tree('Nothing of it.'), words)).toEqual([])
})
