import { expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { CLOSING_ROUND_MS } from '#domains/board/rules/after-meeting'
import { viewBoard } from '#domains/board/view/view'
import { act, answer, by, discussingTea, noon, withTopics } from '#tests/unit/board/boards'

const [ana, mo] = [by('ana'), by('mo')]
const close = (board: Board) => act(board, mo, { type: 'set-phase', phase: 'closed' })
const late = { type: 'add-line', id: 'late', topicId: 'tea', kind: 'note', text: 'https://example.org' } as const

it.each(['note', 'takeaway', 'decision', 'action', 'link'] as const)(
  'a closed board takes a %s for as long as a takeaway',
  (kind) => {
    const [closed, last] = [close(discussingTea()), noon + CLOSING_ROUND_MS]

    expect(viewBoard(act(closed, ana, { ...late, kind }, last), 'moderator').lines).toMatchObject([
      { topicId: 'tea', kind },
    ])
    expect(answer(closed, ana, { ...late, kind }, last + 1)).toBe('closing-round-over')
  },
)

it('a late action keeps its owner and its date', () => {
  const action = { ...late, kind: 'action', ownerId: 'bo', due: '2026-12-01' } as const

  expect(act(close(discussingTea()), ana, action).lines.get('late')).toMatchObject({ ownerId: 'bo', due: '2026-12-01' })
})

it('a late note joins a topic that was merged, or never reached', () => {
  const merged = act(withTopics(), mo, { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
  const under = (board: Board) => viewBoard(act(close(board), ana, { ...late, topicId: 'naps' }), 'moderator').lines

  expect(under(discussingTea(merged))).toMatchObject([{ topicId: 'tea' }])
  expect(under(discussingTea())).toMatchObject([{ topicId: 'naps' }])
})

it('only its author can correct a note after the closing, and for as long', () => {
  const closed = close(act(discussingTea(), ana, late))
  const edit = { type: 'edit-line', lineId: 'late', kind: 'action', text: 'Read it', ownerId: 'ana' } as const

  expect(act(closed, ana, edit, noon + CLOSING_ROUND_MS).lines.get('late')).toMatchObject({ ownerId: 'ana' })
  expect(answer(closed, ana, edit, noon + CLOSING_ROUND_MS + 1)).toBe('closing-round-over')
  expect(answer(closed, mo, edit)).toBe('not-yours')
})

it('someone who was removed adds no late note', () => {
  const removed = act(discussingTea(), mo, { type: 'remove-participant', participantId: 'ana' })

  expect(answer(close(removed), ana, late)).toBe('removed-from-board')
})
