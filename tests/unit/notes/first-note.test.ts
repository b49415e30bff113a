import { afterEach, expect, it } from 'vitest'
import { buildNotesDraftMarkdown, type DraftLine } from '#domains/notes/text/rules'
import { firstNoteOf } from '#domains/notes/topics/view-first-note'
import { defaultLanguage, languageCodes, setSiteLanguage } from '#lib/language'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

afterEach(() => setSiteLanguage(defaultLanguage))

const firstNoteIn = (topic: string) => firstNoteOf(renderMarkdownOrThrow(topic).tree.children.slice(1))
const longLine = 'Everyone at the table had tried it at least once, and would'

it.each([
  ['- Logs\n  - Long ones\n- Terms', 'Logs'],
  ['1. Logs[^1]\n\n[^1]: Long ones', 'Logs'],
  ['logs, terms\nleaders', 'logs, terms'],
  [`${longLine}\nnot do so again.\nLogs`, `${longLine} not do so again.`],
  ['### Pros\n\nIn short\n\n- Ana said:\n  - Logs', 'Pros: In short: Ana said: Logs'],
  ['**Pros**\n\nLogs', 'Pros: Logs'],
  ['Myths:\n\n- Logs are free', 'Myths: Logs are free'],
  ['Myths:\nLogs are free', 'Myths: Logs are free'],
  ['### Notes\n\n- Logs', 'Logs'],
  ['Slides:\n\n- https://example.org\n\nLogs', 'Logs'],
  ['Slides:\nhttps://example.org\n\nLogs', 'Logs'],
  ['Proposed by Bo\n\n- Logs', 'Logs'],
  ['- Suggested by: Bo Li\n- Logs', 'Logs'],
  ['- Why?\n- Logs', 'Logs'],
  ['- Is it free?\n  - No', 'Is it free? No'],
  ['- Why?\n- How?', 'Why?'],
  ['### Attendees\n\nIn the room:\n\n- [ ] Ana', null],
  ['- https://example.org\n- [Paper](https://example.org).\n- Slides: https://example.org\n- Logs', 'Logs'],
  ['- Read [the paper](https://example.org) twice', 'Read the paper twice'],
  ['> Why?\n\n3 votes\n\n- ~~Terms~~\n- Logs', 'Logs'],
  ['Present:\n\n- Ana\n\n```\ncode\n```\n\n- [ ] Book\n- Decision: No', 'No'],
  ['- Present:\n  - Ana\n- Bring:\n  - [ ] Cups\n- Attendees: Ana, Bo', null],
])('finds the first note of %j', (body, expected) => {
  expect(firstNoteIn(`## Raft\n\n${body}`)).toBe(expected)
})

it.each(languageCodes)('quotes a plain note of a draft, or else a decision, in %s', (language) => {
  setSiteLanguage(language)
  const others: DraftLine[] = [
    { kind: 'note', text: 'https://example.org/paper' },
    { kind: 'decision', text: 'Use it' },
    { kind: 'action', text: 'Book' },
    { kind: 'action', text: 'Print', owner: 'Ana', due: '2026-05-04' },
  ]

  for (const more of [{}, { votes: null }, { questions: ['Why?\n\n- How?'], merged: ['Paxos'], table: 2 }]) {
    const topic = { title: 'Raft', votes: 2, spentMs: 300_000, discussedOrder: 1, ...more }
    const quoteOf = (lines: DraftLine[]) => firstNoteIn(buildNotesDraftMarkdown([{ ...topic, lines }]))

    expect([quoteOf(others), quoteOf([...others, { kind: 'note', text: 'Logs' }])]).toEqual(['Use it', 'Logs'])
  }
})
