import { expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, type CommandDraft, discussingTea, site, withTopics } from '#tests/unit/board/boards'

const phase = (board: Board, to: 'collecting' | 'voting' | 'discussing' | 'closed') =>
  act(board, by('mo'), { type: 'set-phase', phase: to })

// Cy joined by typing a topic, days before the meeting.
const joinByTyping = { type: 'join', participantId: 'cy', personId: 'person-cy', name: 'Cy', unlisted: true } as const
const joined = act(withTopics(aBoard()), site, joinByTyping)
const early = act(joined, by('cy'), { type: 'propose', id: 'burnout', title: 'Burnout', details: '', anonymous: true })
const voting = phase(early, 'voting')
const discussing = discussingTea(voting)

it.each([
  ['before the meeting', early],
  ['during voting', voting],
  ['back in collecting', phase(voting, 'collecting')],
  ['in the discussion', discussing],
  ['on the closed board', phase(discussing, 'closed')],
])('shows nothing of the author of only an anonymous topic %s', (_, board) => {
  for (const kind of ['participant', 'moderator', 'public'] as const) {
    const view = viewBoard(board, kind)

    expect(JSON.stringify(view)).not.toMatch(/"cy"/i)
    expect(view.counts.people).toBe(3)
  }
})

it.each<[string, Board, CommandDraft]>([
  ['vote', voting, { type: 'vote', topicId: 'tea' }],
  ['propose with their name', phase(voting, 'collecting'), { type: 'propose', title: 'Mugs', details: '' }],
  ['raise a hand', discussing, { type: 'raise-hand', participantId: 'cy', topicId: 'tea' }],
])('lists them once they %s', (_, board, command) => {
  expect(viewBoard(act(board, by('cy'), command), 'participant').people.at(-1)).toMatchObject({ name: 'Cy' })
})

it('lists them once they come', () => {
  const came = act(discussing, site, { type: 'attend', participantId: 'cy', occasion: 'meeting' })

  expect(viewBoard(came, 'participant').people.at(-1)).toMatchObject({ name: 'Cy' })
})

it('counts them as done without listing them, since voting waits for whoever is connected', () => {
  const { done, people } = viewBoard(act(voting, by('cy'), { type: 'set-done', done: true }), 'participant')

  expect(done).toBe(1)
  expect(people).toHaveLength(3)
})
