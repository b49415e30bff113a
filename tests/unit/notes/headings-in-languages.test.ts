import { afterEach, describe, expect, it } from 'vitest'
import { buildNotesDraftMarkdown, closingTextsOf, type DraftTopic } from '#domains/notes/text/rules'
import { makeOlderTextFilter } from '#domains/notes/text/rules-gone-items'
import { withMissingItems } from '#domains/notes/text/rules-missing-board-items'
import { topicSectionsOf } from '#domains/notes/topics/rules'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { takeawaysOf } from '#domains/notes/topics/view'
import { notesOutlineOf } from '#domains/notes/topics/view-outline'
import { shownPartsOf } from '#domains/notes/topics/view-shown-parts'
import { defaultLanguage, type Language, languageCodes, setSiteLanguage, testLanguage } from '#lib/language'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

afterEach(() => setSiteLanguage(defaultLanguage))

const discussed: DraftTopic = {
  ...{ title: 'Άλφα', votes: 12_345, spentMs: 600_000, discussedOrder: 1, table: 2, merged: ['Βήτα'] },
  lines: [
    { kind: 'takeaway', text: 'ένα' },
    { kind: 'decision', text: 'δύο' },
    { kind: 'action', text: 'τρία', due: '2026-05-04' },
  ],
}
const left: DraftTopic = { title: 'Γάμμα', votes: 1, spentMs: 0, discussedOrder: null, lines: [] }
const board = { topics: [discussed, left], closing: [{ kind: 'takeaway' as const, text: 'τέλος' }] }
const treeOf = (markdown: string) => renderMarkdownOrThrow(markdown).tree

function draftIn(language: Language): string {
  setSiteLanguage(language)
  return buildNotesDraftMarkdown(board.topics, undefined, closingTextsOf(board))
}

it.each([
  ['de-DE', '### Aufgaben', 'Stimmen, 10 Minuten, Tisch 2*', '## Nicht besprochen', '(1 Stimme)'],
  ['es-ES', '### Tareas', 'votos, 10 minutos, mesa 2*', '## Sin tratar', '(1 voto)'],
  ['fr-FR', '### À retenir', 'votes, 10 minutes, table 2*', '## Non abordés', '(1 vote)'],
  ['pt-BR', '### Ações', 'votos, 10 minutos, mesa 2*', '## Não discutidos', '(1 voto)'],
] as const)('writes the draft in %s', (language, ...texts) => {
  for (const text of texts) expect(draftIn(language)).toContain(text)
})

it('a draft in the test language has no ASCII letter', () => {
  expect(draftIn(testLanguage)).not.toMatch(/[a-z]/i)
})

describe.each(languageCodes)('after a switch, a draft in %s', (language) => {
  const draftBeforeSwitch = () => {
    const draft = draftIn(language)
    setSiteLanguage(language === 'de-DE' ? 'en-US' : 'de-DE')
    return draft
  }

  it('keeps its structure', () => {
    const draft = draftBeforeSwitch()
    const chapters = notesOutlineOf(treeOf(draft))
    expect(topicSectionsOf(treeOf(draft)).map(({ title }) => title)).toEqual(['Άλφα'])
    expect(chapters[0]?.topic?.facts.votes?.count).toBe(12_345)
    expect(chapters.map(({ parts }) => parts.map(({ kind }) => kind))).toEqual([
      ['question', 'takeaways', 'decisions', 'actions'],
      ['closing', 'unreached'],
    ])
    expect(JSON.stringify(shownPartsOf(chapters[1]?.parts ?? []))).toContain('notes-votes')
    expect(findActionItems(draft)).toHaveLength(1)
  })

  it('gets missing items under the headings that it has', () => {
    const draft = draftBeforeSwitch()
    const added = withMissingItems(draft, [
      { board, topic: discussed, line: { kind: 'action', text: 'νέο' } },
      { board, topic: null, line: { kind: 'takeaway', text: 'άλλο' } },
      { board, topic: { ...left, title: 'Δέλτα' }, line: null },
    ])
    expect(added.match(/^#.*/gm)).toEqual(draft.match(/^#.*/gm))
    expect(findActionItems(added)).toHaveLength(2)
  })

  it('has no line that counts as withdrawn', () => {
    const draft = draftBeforeSwitch()
    const texts = board.topics.flatMap(({ title, merged = [], questions = [], lines }) => [
      ...[title, ...merged, ...questions],
      ...lines.map(({ text }) => text),
    ])
    const items = [...texts, ...closingTextsOf(board)].map((text) => ({ id: text, text, isGone: false }))

    expect(makeOlderTextFilter({ items }, '', [{ markdown: draft, fromBoard: true }])(draft)).toBe(draft)
  })
})

it.each(['Aufgaben', 'Nächste Schritte:', 'AÇÕES', 'Próximos pasos', 'À faire\u00a0:'])(
  '“%s” lists actions, and is no topic',
  (heading) => {
    const markdown = `## ${heading}\n\n- Pizza`
    expect(findActionItems(markdown)).toHaveLength(1)
    expect(topicSectionsOf(treeOf(markdown))).toEqual([])
  },
)

it('reads attendance, agendas and labels of lines in other languages', () => {
  expect(findActionItems('Anwesend:\n\n- [ ] Ana')).toEqual([])
  expect(topicSectionsOf(treeOf('## Tagesordnung\n\n### Raft'))).toMatchObject([{ title: 'Raft' }])
  expect(takeawaysOf(treeOf('- À retenir : tester\n- Conclusión: medir'))).toEqual(['tester', 'medir'])
})
