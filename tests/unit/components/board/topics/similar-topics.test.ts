import { type ComponentProps, createElement } from 'react'
import { expect, it } from 'vitest'
import { FrequentTopicsProvider } from '#components/board/topics/frequent-topics-context.tsx'
import { PopularTopicSuggestions } from '#components/board/topics/popular-topic-suggestions.tsx'
import { SimilarTopics } from '#components/board/topics/similar-topics.tsx'
import type { Board, Settings } from '#domains/board/model/state'
import { aBoard, act, by, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const here = [{ topicId: 'tea', title: 'Tea' }]
const list = (
  who: string | null,
  board: Board,
  found: Partial<ComponentProps<typeof SimilarTopics>['found']> = { here },
) =>
  shownTo(who, board, SimilarTopics, {
    found: { here: [], earlier: [], ...found },
    onVoted: () => undefined,
    onLeave: undefined,
  })
const topics = (changes: Partial<Settings> = {}) => withTopics(aBoard(changes))
const voted = (board: Board, who: string, topicId: string) => act(board, by(who), { type: 'vote', topicId })

it('offers to vote for a similar topic instead, while a vote is left', () => {
  expect(list('bo', topics())).toContain('aria-label="Vote for this instead: Tea"')
  expect(wordsOf(list('bo', topics()))).toBe('Already on this board Tea Vote for this instead')
})

it('links to the card if a vote is not possible', () => {
  const other = 'aria-label="Go to topic: Tea"'
  expect(list('bo', act(topics(), by('mo'), { type: 'set-phase', phase: 'discussing' }))).toContain(other)
  expect(list('ana', topics({ selfVotes: false })), 'one’s own topic').toContain(other)
  expect(list(null, topics()), 'somebody who reads along').toContain(other)
  expect(list('bo', voted(topics({ votesEach: 1 }), 'bo', 'naps')), 'no votes left').toContain(other)
  const mine = voted(topics(), 'bo', 'tea')
  expect(wordsOf(list('bo', mine))).toBe('Already on this board Tea You voted for this')
  expect(wordsOf(list('bo', voted(topics({ stacking: true }), 'bo', 'tea')))).toContain('Vote for this instead')
})

it('says when a similar topic was discussed, or that the library has it, and opens that beside the board', () => {
  const earlier = [
    { kind: 'notes' as const, title: 'Tea, again', when: '2026-04-30', href: '/notes/april' },
    { kind: 'library' as const, title: 'On tea', when: null, href: 'https://example.org/tea' },
  ]
  const html = list('bo', topics(), { earlier })
  expect(wordsOf(html)).toBe(
    'We talked about this in April 2026 Tea, again , opens in a new tab In the library On tea , opens in a new tab',
  )
  expect(html).toContain('href="/notes/april" target="_blank" rel="noopener"')
})

it('shows nothing without similar topics', () => {
  expect(list('bo', topics(), {})).toBe('')
})

function Often({ frequent }: { frequent: string[] }) {
  const children = createElement(PopularTopicSuggestions, { onPropose: () => undefined })
  return createElement(FrequentTopicsProvider, { frequent, children })
}
const often = (frequent: string[]) => wordsOf(shownTo('bo', topics(), Often, { frequent }))

it('suggests up to five frequent topics that are not on the board', () => {
  expect(often(['Hiring', 'About tea?', 'Pairing'])).toBe('Popular here. Click one to propose it: Hiring Pairing')
  expect(often(['Alpha', 'Beta', 'Gamma', 'Delta', 'Epsilon', 'Zeta'])).toMatch(/Epsilon$/)
  expect(often(['Tea'])).toBe('')
})
