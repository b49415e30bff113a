import { createElement } from 'react'
import { expect, it } from 'vitest'
import { JoinForm } from '#components/board/seat/join-form.tsx'
import { ChoosingHead } from '#components/board/topics/choosing-head.tsx'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

const guide = (board: Board) =>
  wordsOf(drawn(board, 'ana', createElement(ChoosingHead, { idea: '', filter: null, size: 'large' as const })))
const joining = (board: Board, idea = '') => wordsOf(drawn(board, null, createElement(JoinForm, { idea })))

it('tells a participant what to do in each phase before the discussion', () => {
  const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
  expect(guide(withTopics())).toMatch(/^What should we talk about\? /)
  expect(guide(aBoard({ topicsHidden: true }))).toContain('You’ll see each other’s topics when voting starts.')
  expect(guide(aBoard({ earlyVoting: false }))).toContain('Voting comes next.')
  expect(guide(voting)).toMatch(/^Pick your favorites /)
})

it('says how many topics to pick only if the viewer has more to choose from', () => {
  function titleWith(settings: Parameters<typeof aBoard>[0]): string {
    const three = act(withTopics(aBoard(settings)), by('bo'), {
      type: 'propose',
      id: 'cups',
      title: 'Cups',
      details: '',
    })
    return guide(act(three, by('mo'), { type: 'set-phase', phase: 'voting' }))
  }

  expect(titleWith({ votesEach: 2 })).toMatch(/^Pick your 2 favorites /)
  expect(titleWith({ votesEach: 1 })).toMatch(/^Pick your favorite /)
  expect(titleWith({ votesEach: 2, selfVotes: false })).toMatch(/^Pick your favorites /)
  expect(titleWith({ votesEach: 4, stacking: true })).toMatch(/^Pick your favorites /)
})

it('tells a visitor what will happen, or which topic they are about to propose', () => {
  expect(joining(withTopics())).toContain('votes, then we discuss the favorites for 5 minutes each.')
  expect(joining(discussingTea())).toContain('We’re discussing: join to speak')
  expect(joining(withTopics(), 'Tea again')).toContain('Join to propose “Tea again”.')
})

it('explains Introduce on its button', () => {
  const sheet = (board: Board) => drawn(board, 'bo', createElement(TopicSheet, { topicId: 'tea' }))
  const quiet = act(aBoard(), by('ana'), { type: 'propose', id: 'tea', title: 'Tea', details: '', anonymous: true })
  expect(sheet(quiet)).toContain('title="Say a few words to open this topic"')
  expect(sheet(withTopics())).not.toContain('Introduce')
})
