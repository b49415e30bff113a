import { expect, it } from 'vitest'
import { makeNameFilter, nameKeyOf, namesAfterActions } from '#domains/notes/rules-owner-names'
import { buildNotesDraftMarkdown, type DraftLine } from '#domains/notes/text/rules'

const owner = { id: 'mia', shownName: null }
const without = (markdown: string, name = 'Mia Member', text = 'Write the doc') =>
  makeNameFilter([{ text, owner }], (key) => key === nameKeyOf(name), [nameKeyOf('Mia Member Jr')])(markdown)

const draftOf = (line: DraftLine) =>
  buildNotesDraftMarkdown([{ title: 'Docs', lines: [line], votes: 2, spentMs: 60_000, discussedOrder: 1 }])

it.each(['Mia Member', 'Member, Mia (she)', '*Mia* <b>', 'https://example.org/buy_now', 'Mia :)', 'May', '美亜'])(
  'finds and removes the name %s after its action',
  (name) => {
    for (const due of [{}, { due: '2027-05-04' }]) {
      const action: DraftLine = { kind: 'action', text: 'Read https://example.org/Lean_(coffee)~x *now*', ...due }
      const named = draftOf({ ...action, owner: name })

      const found = namesAfterActions(named, [{ text: action.text, owner }])
      expect([...found.values()].map(nameKeyOf)).toEqual([nameKeyOf(name)])
      expect(without(named, name, action.text)).toBe(draftOf(action))
    }
  },
)

it.each([
  ['- [ ] Publish an article (Mia Member)', '- [ ] Publish an article'],
  ['- [x] Publish it (mia member), done.', '- [x] Publish it, done.'],
  ['- [ ] Publish it (**Mia Member**, by May 4)', '- [ ] Publish it (by May 4)'],
  ['- [ ] Publish it (by May 4, Mia Member)', '- [ ] Publish it (by May 4)'],
  ['- [ ] Publish it (Bo, Mia Member and Al) (urgent)', '- [ ] Publish it (Bo and Al) (urgent)'],
  ['- [ ] Publish it (Mia Member by Friday)', '- [ ] Publish it (by Friday)'],
  ['- [ ] Publish it (ask Mia Member)', '- [ ] Publish it (ask)'],
  ['- [ ] Publish it (Mia Member/Bo)', '- [ ] Publish it (Bo)'],
  ['- [ ] Publish it (@Mia Member?)', '- [ ] Publish it'],
  ['- [ ] Publish it (Mia Member’s turn)', '- [ ] Publish it (turn)'],
  ['### Who does what\n\n- Publish an article (Mia Member)', '### Who does what\n\n- Publish an article'],
  ['- [ ] Publish a long\n  article (Mia Member)', '- [ ] Publish a long\n  article'],
  ['**Next steps**\n\n1. Publish it (Mia Member)', '**Next steps**\n\n1. Publish it'],
  ['## Homework\n\nWrite the docs (Mia Member)', '## Homework\n\nWrite the docs'],
])('removes the name from %j', (markdown, expected) => {
  expect(without(markdown)).toBe(expected)
})

it.each([
  '- A good point (Mia Member)\n- [ ] Write the doc',
  '- [ ] Write the doc (Mia Member Jr)',
  '- [ ] Write the doc with Mia Member',
  '- [ ] Write the doc (Mia Member-Smith)',
  '- [ ] Write the doc (Bo)',
])('leaves %j', (markdown) => {
  expect(without(markdown)).toBe(markdown)
})

it('takes no name out of a web address', () => {
  const markdown = '- [ ] Write the doc (see https://example.org/mia/docs)'

  expect(without(markdown, 'Mia')).toBe(markdown)
})
