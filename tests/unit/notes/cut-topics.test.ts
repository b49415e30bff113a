import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { MissingBoardItems } from '#components/notes/missing-board-items.tsx'
import type { DraftTopic } from '#domains/notes/text/rules'
import { boardOffersOf, idOfItem, idsAddedWith, newOffersOf } from '#domains/notes/text/rules-board-offers'
import { withMissingItems } from '#domains/notes/text/rules-missing-board-items'

const aTopic = (title: string, texts: string[]): DraftTopic => ({
  ...{ id: title, title, votes: 0, spentMs: 0, discussedOrder: 1 },
  lines: texts.map((text) => ({ id: text, kind: 'takeaway', text })),
})
const board = { topics: [aTopic('Retries', ['Add jitter', 'Agreed', 'Late']), aTopic('Tea', ['Agreed'])], closing: [] }
const offersFor = (markdown: string) =>
  boardOffersOf(markdown, board, new Set(['Retries', 'Add jitter', 'Agreed', 'Tea']))

it.each([
  ['## Retries', '\n\n### Takeaways\n\n- Late'],
  ['## Not reached\n\n- Retries (2 votes)', '\n  - Late'],
  ['## Storms\n\n- Add jitter', '\n\n### Takeaways\n\n- Late'],
  ['# May\n\n## Storms\n\n### Takeaways\n\n- Add jitter', '\n- Late'],
  ['## Topics\n\n### Storms\n\n- Add jitter', '\n\n#### Takeaways\n\n- Late'],
])('adds a late takeaway to its topic in %j', (kept, added) => {
  const markdown = `${kept}\n\n## Tea`
  const offers = offersFor(markdown)

  expect(withMissingItems(markdown, newOffersOf(markdown, offers))).toBe(`${kept}${added}\n\n## Tea`)
  expect(offers.map(idOfItem)).not.toContain('Retries')
})

it.each([
  '- Add jitter',
  '## Tea\n\n### Takeaways\n\n- Add jitter',
  '# May\n\n## Key takeaways\n\n- Add jitter',
  '## **Summary**\n\n- Add jitter',
  '## Green tea\n\n- Agreed',
])('takes the topic for cut in %j', (markdown) => {
  expect(newOffersOf(markdown, offersFor(markdown))).toEqual([])
})

it('leaves out a topic that the open editor has added and cut', () => {
  const offers = boardOffersOf('', board, new Set())

  expect(newOffersOf('', offers, ['Retries']).map(idOfItem)).toEqual(['Tea', 'Agreed'])
})

it('takes merged topics with the one that they are in', () => {
  const topics = [{ ...aTopic('Tea', ['Brew']), mergedIds: ['Mate'] }]

  expect(boardOffersOf('', { topics, closing: [] }, new Set()).map(idsAddedWith).at(-1)).toEqual([
    'Brew',
    'Tea',
    'Mate',
  ])
})

it('offers Add all only if its result can be saved', () => {
  const section = '\n\n## Retries\n\n### Takeaways\n\n- Add jitter'
  const room = 40_000 - `${section}\n- Late`.length
  const shown = (start: string) => {
    const markdown = start + section
    return renderToStaticMarkup(createElement(MissingBoardItems, { items: offersFor(markdown), typed: { markdown } }))
  }

  expect(shown('x'.repeat(room))).toContain('Add all')
  expect(shown('x'.repeat(room + 1))).not.toContain('Add all')
  expect(shown('- x\n'.repeat(3_499))).toContain('There isn’t room for all of it.')
})
