import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { separateUnpublishable } from '#domains/notes/rules-unpublishable'
import { buildNotesDraftMarkdown, type DraftLine, type DraftTopic } from '#domains/notes/text/rules'
import { namesAfter, spellingsOf, withoutOwnerNames } from '#domains/notes/text/rules-owner-names'
import { wholeItemKeyOf } from '#lib/text/find-in-markdown'

function without(markdown: string, gone: string[], visible: string[] = []) {
  const states = new Map([
    ...gone.map((text) => [wholeItemKeyOf(text), 'gone'] as const),
    ...visible.map((text) => [wholeItemKeyOf(text), 'visible'] as const),
  ])
  const { rest, found } = separateUnpublishable(
    { markdown, extras: { photos: [], slidesUrl: null } },
    { joinUrl: null, stateOf: (key) => states.get(key) },
  )
  return { markdown: rest.markdown.trim(), items: found.items }
}

const aTopic = (title: string, lines: DraftLine[], more: Partial<DraftTopic> = {}): DraftTopic => ({
  ...{ title, lines, votes: 2, spentMs: 60_000, discussedOrder: 1 },
  ...more,
})
const draftOf = (topics: DraftTopic[], closing: string[] = []) =>
  buildNotesDraftMarkdown(topics, undefined, closing).trim()
const note = (text: string): DraftLine => ({ kind: 'note', text })
const unreached = { discussedOrder: null, spentMs: 0 }

const awkward = [
  '1. *First* (maybe)',
  '# not a heading',
  'Read https://example.org/a_b_(c)',
  '🖕',
  '我要辞职。',
  '=SUM(A1) [x]',
]

it('leaves the draft that the board would have written without the item', async () => {
  const kind = fc.constantFrom('note', 'takeaway', 'decision', 'action', 'link')
  await fc.assert(
    fc.property(fc.constantFrom(...awkward), kind, fc.boolean(), (text, kind, wasReached) => {
      const line: DraftLine = { kind, text, ...(kind === 'action' && { owner: 'Mia (she)', due: '2027-05-04' }) }
      const draftWith = (lines: DraftLine[], closing: string[]) =>
        draftOf([aTopic('Jobs', [note('Ask'), ...lines], wasReached ? {} : unreached), aTopic('Tea', [])], closing)

      expect(without(draftWith([line], [text]), [text]).markdown).toBe(draftWith([], []))
    }),
    { seed: 158, numRuns: 150 },
  )
})

it('removes a hidden topic with its facts and details, and keeps its notes apart from the topic above', () => {
  const details = ['Who is next?\n\n```sh\nfire --all\n```']
  const first = aTopic('Tea', [note('Green')])
  const gone = ['Layoffs', 'Who is next?', '```sh', 'fire --all']

  expect(without(draftOf([first, aTopic('Layoffs', [], { questions: details })]), gone).markdown).toBe(draftOf([first]))
  expect(without(draftOf([first, aTopic('Layoffs', [note('Be kind')], { questions: details })]), gone).markdown).toBe(
    `${draftOf([first])}\n\n## Untitled\n\n- Be kind`,
  )
})

it('removes a topic that wasn’t reached, and one that was merged', () => {
  const merged = (...titles: string[]) => aTopic('Tea', [], { merged: titles })

  expect(without(draftOf([merged('Rude', 'Chai'), aTopic('Rude', [], unreached)]), ['Rude'])).toEqual({
    markdown: draftOf([merged('Chai')]),
    items: ['Rude'],
  })
  expect(without(draftOf([merged('Rude; very')]), ['Rude; very']).markdown).toBe(draftOf([merged()]))
  expect(without(draftOf([aTopic('Rude', [note('Kept')], unreached)]), ['Rude']).markdown).toBe(
    '## Not reached\n\n- Untitled\n  - Kept',
  )
})

it.each(['* **i will QUIT.**', '3. I will quit', 'Takeaway: I will quit', '> I will quit!', '#### I will quit'])(
  'recognizes the item that an editor wrote as %s',
  (line) => {
    expect(without(`Before\n\n${line}`, ['I will quit']).markdown).toBe('Before')
  },
)

it.each([
  ['- We left Kafka', []],
  ['- Kafka (the writer)', []],
  ['## Kafka\n\n- Logs', ['Kafka']],
  ['## Tea\n\n### Links\n\n- <https://example.org>', []],
  ['## Tea\n\n### Decisions\n\n---', []],
])('leaves %s alone', (markdown, visible) => {
  expect(without(markdown, ['Kafka', 'Links', '---'], visible)).toEqual({ markdown, items: [] })
})

it.each(['Mia Member', 'Member, Mia (she)', '*Mia* <b>', 'https://example.org/buy_now'])(
  'finds and removes the name %s after its action',
  (owner) => {
    for (const due of [{}, { due: '2027-05-04' }]) {
      const action: DraftLine = { kind: 'action', text: 'Read https://example.org/Lean_(coffee)~x *now*', ...due }
      const named = draftOf([aTopic('Docs', [{ ...action, owner }])])

      for (const names of [spellingsOf(owner), namesAfter(action.text, named)])
        expect(withoutOwnerNames(named, [{ texts: [action.text], names }])).toBe(draftOf([aTopic('Docs', [action])]))
    }
  },
)

it('removes a name after an action that an editor has added to, and no name that was typed', () => {
  const typed = [
    '- Mia knows docs (Mia)',
    '- [ ] Buy milk (Mia)',
    '- [ ] Write the doc (Bo)',
    '- Write the doc with Mia',
  ]
  const notes = (name: string) => [`- [x] Write the doc this week${name}, done`, ...typed].join('\n')

  expect(withoutOwnerNames(notes(' (Mia)'), [{ texts: ['Write the doc'], names: ['Mia'] }])).toBe(notes(''))
})

it('removes a name after an action whose typo an editor has fixed, unless the action is still there too', () => {
  const actions = [{ texts: ['Wirte the doc'], names: ['Mia'] }]

  expect(withoutOwnerNames('- Write the doc (Mia)\n- Buy milk (Mia)', actions)).toBe(
    '- Write the doc\n- Buy milk (Mia)',
  )
  expect(withoutOwnerNames('- Read the doc (Mia)\n- Wirte the doc (Mia)', actions)).toBe(
    '- Read the doc (Mia)\n- Wirte the doc',
  )
})
