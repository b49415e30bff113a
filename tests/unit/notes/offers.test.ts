import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import {
  type BoardNotes,
  buildNotesDraftMarkdown,
  closingTextsOf,
  type DraftLine,
  defaultDraftStyle,
} from '#domains/notes/text/rules'
import { missingBoardItems, textOfMissingItem, withMissingItems } from '#domains/notes/text/rules-missing-board-items'

const lines: DraftLine[] = [
  { kind: 'note', text: 'Leaders *time out*' },
  { kind: 'takeaway', text: 'Start small' },
  { kind: 'decision', text: 'Yes' },
  { kind: 'action', text: 'Read it', owner: 'Ana', due: '2026-12-01' },
  { kind: 'link', text: 'https://example.org/raft_(paper)' },
]
const left = { spentMs: 0, discussedOrder: null }
const board: BoardNotes = {
  topics: [
    { ...left, title: 'Gossip', votes: 0, lines: [] },
    { ...left, title: 'Paxos', votes: 2, questions: ['Why?'], lines: [{ kind: 'action', text: 'Ask Bo' }] },
    { title: '# Clocks', votes: 1, spentMs: 1, discussedOrder: 2, table: 2, lines: [] },
    { title: 'Raft', votes: 5, spentMs: 600_000, discussedOrder: 1, questions: ['How?'], merged: ['Zab'], lines },
  ],
  closing: [
    { kind: 'takeaway' as const, text: 'A good hour' },
    { kind: 'takeaway' as const, text: '時計はずれる' },
  ],
}
const draft = buildNotesDraftMarkdown(board.topics, defaultDraftStyle, closingTextsOf(board)).trim()
const missing = (markdown: string) => missingBoardItems(markdown, board).map(textOfMissingItem)
const added = (markdown: string, ...texts: string[]) =>
  withMissingItems(
    markdown,
    missingBoardItems(markdown, board).filter((offer) => texts.includes(textOfMissingItem(offer))),
  )

it('offers nothing to the board’s own draft, and gives that draft to notes that lack everything', () => {
  expect(missing(draft)).toEqual([])
  expect(withMissingItems('', missingBoardItems('', board))).toBe(draft)
  expect(withMissingItems('Twelve came.', missingBoardItems('Twelve came.', board))).toBe(`Twelve came.\n\n${draft}`)
})

it('offers words that the notes only have inside other words', () => {
  expect(missing('## Raft in production\n\n- Nobody would call it a good hour\n- Start small teams')).toEqual(
    missing(''),
  )
})

it('recognizes mended text, but not one inside a sentence', () => {
  const found = missing('### 1. RAFT\n\nA **god** hour!\n\nYes, and yes to gossip.\n\n- [x] Read it (everyone)')
  expect(missing('').filter((text) => !found.includes(text))).toEqual(['Raft', 'Read it', 'A good hour'])
})

it('puts an entry below its topic, and a new topic before the takeaways', () => {
  const notes = '## Raft\n\nMy words\n\n```sh\n# Code\n```\n\n### Decisions\n\n- Mine\n\n## Takeaways\n- Mine too'
  expect(added(notes, 'Leaders *time out*', 'Yes', 'Read it', '# Clocks', 'A good hour', 'Ask Bo')).toBe(
    '## Raft\n\nMy words\n\n```sh\n# Code\n```\n\n- Leaders \\*time out\\*\n\n### Decisions\n\n- Mine\n- Yes\n\n' +
      '### Actions\n\n- Read it (Ana, by December 1)\n\n## \\# Clocks\n\n*1 vote, less than a minute, table 2*\n\n' +
      '## Takeaways\n- Mine too\n- A good hour\n\n## Not reached\n\n- Paxos (2 votes)\n  > Why?\n  - [ ] Ask Bo',
  )
})

it('no longer offers what was added, whatever it says, and keeps every line of the notes', async () => {
  const text = fc.string({
    unit: fc.constantFrom(...'ab1 .-#*_`[]()<>\\%&|!~=:é時', 'https://example.org/'),
    minLength: 1,
  })
  const words = text.map((one) => one.trim()).filter(Boolean)
  const line = fc.record({ kind: fc.constantFrom(...lines.map(({ kind }) => kind)), text: words })
  const topic = fc.record({
    ...{ title: words, votes: fc.nat(3), spentMs: fc.nat(), discussedOrder: fc.option(fc.nat(3), { freq: 2 }) },
    lines: fc.array(line, { maxLength: 3 }),
  })
  const takeaway = words.map((text): DraftLine => ({ kind: 'takeaway', text }))
  const anyBoard = fc.record({
    topics: fc.array(topic, { maxLength: 3 }),
    closing: fc.array(takeaway, { maxLength: 2 }),
  })
  await fc.assert(
    fc.property(anyBoard, fc.constantFrom('', 'Mine', draft), (other, notes) => {
      const after = withMissingItems(notes, missingBoardItems(notes, other))
      expect(missingBoardItems(after, other)).toEqual([])
      expect(after.split('\n')).toEqual(expect.arrayContaining(notes.split('\n').filter(Boolean)))
    }),
  )
})
