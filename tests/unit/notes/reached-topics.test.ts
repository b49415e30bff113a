import { expect, it } from 'vitest'
import { buildNotesDraftMarkdown, type DraftTopic } from '#domains/notes/text/rules'
import { missingBoardItems, withMissingItems } from '#domains/notes/text/rules-missing-board-items'

const aTopic = (title: string, change: Partial<DraftTopic>): DraftTopic => ({
  title,
  votes: 0,
  spentMs: 0,
  discussedOrder: null,
  lines: [],
  ...change,
})
const topics = [
  aTopic('Parked', { spentMs: 9_000, lines: [{ kind: 'decision', text: 'No pages at night' }] }),
  aTopic('Skipped', { spentMs: 9_000 }),
  aTopic('Prepared', { lines: [{ kind: 'note', text: 'Read this first' }] }),
  aTopic('Finished', { discussedOrder: 1 }),
]
const draft = buildNotesDraftMarkdown(topics)

it('gives an unfinished topic a heading if it has run and has a note', () => {
  expect(draft.match(/^#.*/gm)).toEqual(['## Finished', '## Parked', '### Decisions', '## Not reached'])
  expect(draft).toContain('## Not reached\n\n- Skipped\n- Prepared\n  - Read this first')
})

it('adds such a topic to saved notes in the same way', () => {
  const saved = buildNotesDraftMarkdown(topics.slice(1))

  expect(withMissingItems(saved, missingBoardItems(saved, { topics, closing: [] }))).toBe(draft)
})
