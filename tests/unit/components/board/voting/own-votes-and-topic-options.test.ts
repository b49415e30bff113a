import { createElement } from 'react'
import { expect, it } from 'vitest'
import { TopicForm } from '#components/board/topics/form.tsx'
import { MergeTopicsDialogContent } from '#components/board/topics/merge-topics.tsx'
import { AnonymousCheckbox } from '#components/board/topics/topic-option-fields.tsx'
import { OwnVotesSummary } from '#components/board/voting/own-votes-summary.tsx'
import { VotesLeft } from '#components/board/voting/votes-left.tsx'
import { SiteAccessProvider } from '#components/ui/site-access.tsx'
import { withFields } from '#domains/board/model/immutable-maps'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, by, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const phase = (board: Board, to: 'voting' | 'discussing' | 'closed') =>
  act(board, by('mo'), { type: 'set-phase', phase: to })
const vote = (board: Board, topicId: string) => act(board, by('ana'), { type: 'vote', topicId })
const voting = phase(withTopics(aBoard({ stacking: true })), 'voting')
const cast = vote(vote(vote(voting, 'naps'), 'naps'), 'tea')
const receipt = (board: Board, who: string | null = 'ana') => shownTo(who, board, OwnVotesSummary, {})

it('shows people their own votes once voting is over, also on the closed board', () => {
  expect(receipt(cast)).toBe('')
  const discussing = phase(cast, 'discussing')
  expect(wordsOf(receipt(discussing))).toContain('Your votes: 3 Naps 2 votes Tea 1 vote')
  expect(receipt(discussing)).not.toContain('open=""')
  const closed = receipt(phase(discussing, 'closed'))
  expect(wordsOf(closed)).toContain('Naps 2 votes Tea 1 vote')
  expect(closed).not.toContain('open=""')
})

it('shows nothing to people who have not voted, nor before the meeting', () => {
  const discussing = phase(cast, 'discussing')
  for (const who of ['bo', null]) expect(receipt(discussing, who)).toBe('')
  expect(receipt(vote(withTopics(), 'tea'))).toBe('')
})

it('offers to propose anonymously, and explains it; existing topics stay as they are', () => {
  const form = (topicId?: string) =>
    shownTo('ana', withTopics(), TopicForm, { scope: 'dialog' as const, ...(topicId && { topicId }) })
  expect(form()).toContain('name="anonymous"')
  const checked = shownTo('ana', withTopics(), AnonymousCheckbox, {
    ref: { current: null },
    scope: 'page',
    isChecked: true,
  })
  expect(wordsOf(checked)).toContain('Post anonymously Hides only your name, even from moderators.')
  expect(form('tea')).not.toContain('name="anonymous"')
})

it('offers the other topics to merge with, except on topics that contain others', () => {
  const close = () => undefined
  const merge = (board: Board) => shownTo('mo', board, MergeTopicsDialogContent, { topicId: 'tea', close })
  expect(merge(withTopics())).toMatch(/type="radio"[^>]*value="naps"/)
  expect(merge(withTopics())).not.toContain('type="search"')
  expect(wordsOf(merge(withTopics()))).toContain('People who voted for both get one vote back')
  expect(wordsOf(merge(cast))).not.toContain('Who voted for both')
  const three = act(withTopics(), by('bo'), { type: 'propose', id: 'cats', title: 'Cats', details: '' })
  const holds = act(three, by('mo'), { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
  expect(wordsOf(merge(holds))).toContain('Unmerge them first, or merge the other way around.')
})

it.each([
  [false, 'Anyone on the web can read it.'],
  [true, 'All members can read it.'],
])('says who reads a topic, also on a private board (members only: %s)', (membersOnly, readers) => {
  const board = withTopics(aBoard({ chathamHouse: true, notesHidden: true }))

  for (const props of [
    { scope: 'page', idea: 'Cups' },
    { scope: 'dialog' },
    { scope: 'dialog', topicId: 'tea' },
  ] as const) {
    const children = createElement(TopicForm, props)
    expect(wordsOf(shownTo('ana', board, SiteAccessProvider, { membersOnly, children }))).toContain(readers)
  }
})

it('offers to sign in once a guest’s votes have moved', () => {
  const moved = { ...voting, participants: withFields(voting.participants, 'ana', { votesMoved: true }) }

  expect(wordsOf(shownTo('ana', moved, VotesLeft, {}))).toBe('Sign in to vote')
})

it.each([
  ['named', 'Are you Ana Lima ? That’s me'],
  ['needs-sign-in', 'Sign in to vote'],
] as const)('offers a guest whose votes have moved the shortest way to a seat that is %s', (state, words) => {
  const moved = {
    ...voting,
    participants: withFields(voting.participants, 'ana', { votesMoved: true, personId: null }),
  }
  const browser = { member: null, seat: { name: 'Ana Lima', state } }

  expect(wordsOf(shownTo('ana', moved, VotesLeft, {}, browser))).toBe(words)
})
