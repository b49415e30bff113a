import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { withActionDone } from '#domains/notes/action-items/rules'
import { buildNotesDraftMarkdown } from '#domains/notes/text/rules'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { linesOf } from '#domains/notes/topics/view-blocks'
import { notesOutlineOf } from '#domains/notes/topics/view-outline'
import { shownPartsOf } from '#domains/notes/topics/view-shown-parts'
import { textOf } from '#lib/markdown/excerpt'
import { renderMarkdownOrThrow } from '#lib/markdown/render'

const states = (markdown: string) => findActionItems(markdown).map(({ text, done }) => [text, done])

const notes = `## Clocks

- They drift
- [ ] Read the *NTP* spec

### Action items:

1. Measure it (Mia, by December 1)
   - with chrony
2. [X] Book the room

### Links

- <https://example.org>

\`\`\`
- [ ] in code
\`\`\`
`

it('finds items with a box, and items under a heading for actions', () => {
  expect(states(notes)).toEqual([
    ['Read the NTP spec', false],
    ['Measure it (Mia, by December 1)', false],
    ['Book the room', true],
  ])
})

it('changes only the box', () => {
  expect(withActionDone(notes, 'Read the NTP spec', true)).toBe(notes.replace('[ ] Read', '[x] Read'))
  expect(withActionDone(notes, 'Measure it (Mia, by December 1)', true)).toBe(notes.replace('1. M', '1. [x] M'))
  expect(withActionDone(notes, 'Book the room', false)).toBe(notes.replace('[X]', '[ ]'))
  expect(withActionDone(notes, 'Book the room', true)).toBe(notes)
  expect(withActionDone(notes, 'They drift', true)).toBeNull()
})

it('brings back every action of a board, also under a topic that was not reached, and checks it off', async () => {
  const text = fc
    .string({ minLength: 1, unit: fc.constantFrom(...'ab [x]*_#-1.`<>😀') })
    .filter((one) => /[ab]/.test(one))
  await fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 3 }), fc.constantFrom(1, null), (texts, discussedOrder) => {
      const lines = texts.flatMap((one) => [
        { kind: 'action' as const, text: one },
        { kind: 'note' as const, text: one },
      ])
      const draft = buildNotesDraftMarkdown([{ title: 'Tea', votes: 1, spentMs: 0, discussedOrder, lines }])
      const open = findActionItems(draft)
      expect(open.map(({ done }) => done)).toEqual(texts.map(() => false))
      const checked = open.reduce((markdown, action) => withActionDone(markdown, action.text, true) ?? '', draft)
      expect(states(checked)).toEqual(open.map((action) => [action.text, true]))
    }),
  )
})

/** The lines that the page has under "To do" or "Done". */
function shownActions(markdown: string): string[] {
  const parts = notesOutlineOf(renderMarkdownOrThrow(markdown).tree).flatMap(({ parts }) => shownPartsOf(parts))
  const blocks = parts.flatMap(({ kind, blocks }) => (kind === 'actions' ? blocks : []))
  return blocks.flatMap(linesOf).map((line) => textOf(line).trim())
}

it.each([
  ['- Action: Book', 'Action: Book'],
  ['- Logs\n\n- **To do:** Book', 'To do: Book'],
  ['1. Logs\n2. À faire : Book', 'À faire : Book'],
  ['**Next steps**\n\n- Book\n\nAlso said:\n\n- Logs', 'Book'],
  ['We talked.\nNext steps:\n- Book', 'Book'],
  ['- Logs\n- Next steps:\n  - Book', 'Book'],
  ['### Actions\n\n#### Ana\n\n- Book\n\n### Terms\n\n- Logs', 'Book'],
  ['### Actions\n\n- Book\n\n#### Links\n\n- Paper', 'Book'],
  ['### Actions\n\n- Book\n\nPresent:\n\n- [ ] Ana', 'Book'],
  ['### Actions\n\n- Book\n\n---\n\n- Logs', 'Book'],
  ['## Next steps\n\n- Book\n\nWho was there:\n\n- Ana', 'Book'],
  ['## Next steps\n\n- Book\n\n**Links**\n\n- Paper', 'Book'],
  ['## Next steps\n\n- Book\n\nDecisions:\n\n- Use it', 'Book'],
  ['## Attendees\n\n- [ ] Ana\n\nNext steps:\n\n- Book', 'Book'],
])('shows, lists and checks off the action without a box in %j', (body, text) => {
  const open = `## Raft\n\n${body}`
  expect([shownActions(open), states(open)]).toEqual([['Book'], [[text, false]]])

  const done = withActionDone(open, text, true) ?? ''
  expect([shownActions(done), states(done)]).toEqual([['☑ Book'], [[text, true]]])
})

it.each([
  'Action: Book',
  '☐ Book',
  '### Next steps\n\nNone today.',
  '### Attendees\n\n- [ ] Ana',
  '- Attendees:\n  - [ ] Ana',
  '> - [ ] Book',
  '## Not reached\n\n- Todo: which app? (2 votes)',
  '## Attendees\n\nIn the room:\n\n- [ ] Ana\n\n### Remote\n\n- [ ] Bo',
  '## Who came\n\n- [ ] Ana',
])('neither shows nor lists an action in %j', (body) => {
  expect([shownActions(`## Raft\n\n${body}`), states(`## Raft\n\n${body}`)]).toEqual([[], []])
})

it.each([
  ['# Next steps\n## Raft\n- Logs\n## Paxos\n- Terms', []],
  ['# Next steps\nFor May.\n- Book', ['Book']],
  ['# Raft\n# Next steps\n## Ana\n- Book', ['Book']],
])('applies a label in the title only up to the first topic in %j', (markdown, expected) => {
  expect(findActionItems(markdown).map(({ text }) => text)).toEqual(expected)
})

it('identifies an action by its parsed text, not by what the page shows', () => {
  expect(states('- [x] Action: read [[Raft|it]], 2*3*4 and [slides](TBD)\n  - [ ] Print\n    it')).toEqual([
    ['Action: read [[Raft|it]], 234 and slides', true],
    ['Print it', false],
  ])
})

it('names an action’s topic, also one that was not reached, and none for the whole event', () => {
  const markdown = '## Tea\n- [ ] Brew\n## Next steps\n- Book\n## Not reached\n- Naps (2 votes)\n  - [ ] Try'

  expect(findActionItems(markdown).map(({ topic }) => topic)).toEqual(['Tea', null, 'Naps'])
})
