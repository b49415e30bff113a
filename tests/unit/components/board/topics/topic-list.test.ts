import { createElement, type ReactNode, useState } from 'react'
import { expect, it } from 'vitest'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { AllTopicsContext } from '#components/board/parts/render-all-topics-context.ts'
import { cardSizeFor, TopicList, useCardSize } from '#components/board/topics/list.tsx'
import { viewBoard } from '#domains/board/view/view'
import { aBoard, act, by } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const titles = Array.from({ length: 32 }, (_, at) => `What topic ${at + 1} is about`)
const board = titles.reduce(
  (so, title, at) => act(so, by('mo'), { type: 'propose', id: `topic-${at}`, title, details: '' }),
  act(aBoard(), by('mo'), { type: 'set-phase', phase: 'voting' }),
)
const all = { ids: [...board.topics.keys()], size: 'rows' as const }

it('starts with what fills the window; without scripts, a link leads to all topics', () => {
  const html = shownTo('ana', board, TopicList, all)
  const [first = '', rest = ''] = html.split('<noscript')
  expect(first.match(/aria-label="Vote for/g)).toHaveLength(30)
  expect(wordsOf(first)).not.toContain('What topic 31 is about')
  expect(rest).toContain('href="?all=1"')
  expect(wordsOf(rest)).toContain('See all 32 topics')
})

it('shows all topics to people who followed that link', () => {
  const divider = { below: 31, item: 'as far as time goes' }
  const list = createElement(TopicList, { ...all, divider })
  const html = shownTo('ana', board, AllTopicsContext.Provider, { value: true, children: list })
  expect(html.match(/aria-label="Vote for/g)).toHaveLength(32)
  expect(wordsOf(html)).toMatch(/What topic 31 is about.*as far as time goes.*What topic 32 is about/)
  expect(html).not.toContain('<noscript')
})

it('first renders what fills the window, if there is more', () => {
  const html = shownTo('ana', board, TopicList, all)
  const awaited = /<link rel="expect" href="#([^"]+)" blocking="render"\/>/.exec(html)?.[1]
  const painted = html.slice(0, html.indexOf(`id="${awaited}"`))
  expect(painted.match(/<\/li>/g)).toHaveLength(30)
  const few = shownTo('ana', board, TopicList, { ...all, ids: all.ids.slice(0, 30) })
  expect(few).not.toContain('rel="expect"')
})

it('has large cards for up to 6 topics, smaller ones for up to 12, and rows for more', () => {
  expect([0, 6, 7, 12, 13].map(cardSizeFor)).toEqual(['large', 'large', 'medium', 'medium', 'rows'])
})

/** Renders with 6 topics, then again with 13 and the `next` board. */
function Growing({ next }: { next: typeof board }): ReactNode {
  const { store } = useBoardLive()
  const [count, setCount] = useState(6)
  const size = useCardSize(count)
  if (count === 6) {
    store.applySnapshot(viewBoard(next, 'participant'))
    setCount(13)
  }
  return size
}

it('changes the size of cards only with the phase', () => {
  const next = act(board, by('mo'), { type: 'set-phase', phase: 'discussing' })
  expect(shownTo('ana', board, Growing, { next: board })).toBe('large')
  expect(shownTo('ana', board, Growing, { next })).toBe('rows')
})
