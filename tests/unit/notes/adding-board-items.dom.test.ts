import { createElement } from 'react'
import { expect, it } from 'vitest'
import { MissingBoardItems } from '#components/notes/missing-board-items.tsx'
import { boardOffersOf } from '#domains/notes/text/rules-board-offers'
import { field, fill, load, press, startBrowser, text, unfold } from '#tests/unit/components/board/support/page'

const markdown = '## Retries\n\n### Takeaways\n\n- Add jitter'

/** An editor whose notes once had “Give up early”, and never had “Cap the queue”. */
function openEditor(): Promise<void> {
  const lines = ['Add jitter', 'Give up early', 'Cap the queue'].map(
    (words) => ({ id: words, kind: 'takeaway', text: words }) as const,
  )
  const topics = [{ id: 'Retries', title: 'Retries', votes: 0, spentMs: 0, discussedOrder: 1, lines }]
  const items = boardOffersOf(markdown, { topics, closing: [] }, new Set(['Retries', 'Add jitter', 'Give up early']))
  const editor = createElement('textarea', { name: 'markdown', 'aria-label': 'Notes', defaultValue: markdown })

  startBrowser()
  return load(createElement('form', null, editor, createElement(MissingBoardItems, { items, typed: { markdown } })))
}

it('adds one new item, and says that the text has all of them', async () => {
  await openEditor()
  expect(text('[role=status]')).toBe('Not in these notes: 1 takeaway.')

  await press(/^Add ?: Cap the queue/)

  expect(field('Notes').value).toContain('- Add jitter\n- Cap the queue')
  expect(text('[role=status]')).toBe('It’s all in your text. Save to keep it.')
})

it('sends the words that it added, so that the server finds them once they are withdrawn', async () => {
  await openEditor()

  await press(/^Add ?: Cap the queue/)

  expect(document.querySelector<HTMLInputElement>('[name=addedTexts]')?.value).toBe('Cap the queue')
})

it('brings back what was cut only from Left out, and not with Add all', async () => {
  await openEditor()

  await press('Add all')
  expect(field('Notes').value).toMatch(/^(?!.*Give up early).*Cap the queue/s)

  await unfold('Left out')
  await press(/^Add ?: Give up early/)
  expect(field('Notes').value).toContain('Give up early')
})

it('doesn’t offer again what was added and cut before a save', async () => {
  await openEditor()
  await press('Add all')

  await fill('Notes', markdown)

  expect(text()).not.toContain('More from the board')
})
