import { expect, it } from 'vitest'
import { buildNotesDraftMarkdown, closingTextsOf, type DraftTopic } from '#domains/notes/text/rules'
import { missingBoardItems, withMissingItems } from '#domains/notes/text/rules-missing-board-items'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { takeawaysWithTopicsOf } from '#domains/notes/topics/view-outline'
import { topicTitlesOf } from '#domains/notes/view'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const titles = [
  ...['Action items', 'Actions', 'Decisions', 'Takeaways', 'Key takeaways', 'Links', 'Not reached', 'Attendance'],
  ...['Resources', 'Notes', 'What we discussed', 'Aufgaben', 'Decisiones', 'À retenir', 'Próximos passos'],
]

const topicOf = (title: string, order: number): DraftTopic => ({
  ...{ title, votes: 0, spentMs: 0, discussedOrder: order },
  lines: (['note', 'takeaway', 'decision', 'action'] as const).map((kind) => ({ kind, text: `${kind} ${order}` })),
})

it.each(titles)('keeps a board’s topic “%s” a topic, and its notes notes', (title) => {
  const markdown = buildNotesDraftMarkdown([topicOf(title, 1)], undefined, ['Good hour'])
  const { tree } = renderMarkdownOrThrow(markdown)

  expect(topicTitlesOf(tree)).toEqual([title])
  expect(findActionItems(markdown)).toMatchObject([{ text: 'action 1', topic: title }])
  expect(takeawaysWithTopicsOf(tree, 9)).toEqual([
    { text: 'takeaway 1', topic: title },
    { text: 'Good hour', topic: null },
  ])
})

it.each(titles)('adds what saved notes lack where a draft with the topic “%s” has it', (title) => {
  const board = {
    topics: [topicOf('Tea', 1), topicOf(title, 2)],
    closing: [{ kind: 'takeaway' as const, text: 'Good hour' }],
  }
  const saved = buildNotesDraftMarkdown([topicOf('Tea', 1)])

  expect(withMissingItems(saved, missingBoardItems(saved, board))).toBe(
    buildNotesDraftMarkdown(board.topics, undefined, closingTextsOf(board)),
  )
})

it.each(['', '5 minutes', '*5 min*'])('still reads the heading of an agenda with %j as a label', (time) => {
  const markdown = `## Tea\n\n## Action items\n\n${time}\n\n- Brew`

  expect(topicTitlesOf(renderMarkdownOrThrow(markdown).tree)).toEqual(['Tea'])
  expect(findActionItems(markdown)).toMatchObject([{ text: 'Brew' }])
})
