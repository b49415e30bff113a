import { createElement } from 'react'
import { expect, it } from 'vitest'
import { JoinForm } from '#components/board/join-form.tsx'
import { PhaseInstructions } from '#components/board/phase-instructions.tsx'
import { TopicList } from '#components/board/topics/list.tsx'
import type { Board } from '#lib/board/model/state'
import { aBoard, act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import { drawn, wordsOf } from './drawn.ts'

const event = {
  ...{ id: 'chat', slug: 'chat', title: 'Chat', startsAt: '', endsAt: '', timeZone: 'UTC' },
  ...{ hasTime: false, hasNotes: false, joinAddress: null, logoUrl: null },
}
const guide = (board: Board, who: 'ana' | 'mo' | null = 'ana') =>
  wordsOf(drawn(board, who, createElement(PhaseInstructions, { event })))
const joining = (board: Board, idea = '') => wordsOf(drawn(board, null, createElement(JoinForm, { slug: 'may', idea })))

it('tells a participant what to do in each phase before the discussion', () => {
  const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
  expect(guide(withTopics())).toContain('vote early if you like: you can move your votes as more topics arrive.')
  expect(guide(aBoard({ topicsHidden: true }))).toContain('we’ll vote once the moderator starts voting.')
  expect(guide(voting)).toBe('Voting Give your 3 votes to what you most want to talk about.')
  expect([guide(voting, 'mo'), guide(voting, null), guide(discussingTea())]).toEqual(['Voting', 'Voting', ''])
})

it('tells a visitor what will happen, or which topic they are about to propose', () => {
  expect(joining(withTopics())).toContain('votes, then we discuss the favorites for 5 minutes each.')
  expect(joining(discussingTea())).toContain('We’re discussing: join to speak')
  expect(joining(withTopics(), 'Tea again')).toContain('Join to propose “Tea again”.')
})

it('explains Introduce on its button, and puts no sentence above the topics', () => {
  const list = (board: Board) => drawn(board, 'bo', createElement(TopicList, { status: 'open', title: '' }))
  const quiet = act(aBoard(), by('ana'), { type: 'propose', id: 'tea', title: 'Tea', details: '', anonymous: true })
  expect(list(quiet)).toContain('title="Say a few words to open this topic"')
  const discussing = act(quiet, by('mo'), { type: 'set-phase', phase: 'discussing' })
  expect(wordsOf(list(discussing))).toMatch(/^1 Tea /)
  expect(list(withTopics())).not.toContain('Introduce')
})
