import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { separateUnpublishable } from '#domains/notes/rules-unpublishable'
import { buildNotesDraftMarkdown, type DraftLine, type DraftTopic } from '#domains/notes/text/rules'
import { wholeItemKeyOf } from '#lib/text/find-in-markdown'

function without(markdown: string, gone: string[], visible: string[] = []) {
  const items = visible.map((text) => ({ id: text, text, isGone: false }))
  const isGoneWording = (key: string) => gone.map(wholeItemKeyOf).includes(key)
  const { rest, found } = separateUnpublishable(
    { markdown, extras: { photos: [], slidesUrl: null } },
    { joinUrl: null, board: { items, isGoneWording } },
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
