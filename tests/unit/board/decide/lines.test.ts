import { describe, expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { act, answer, by, type CommandDraft, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const assigned = { ownerId: 'bo', due: '2026-12-01' }
const add = (extra: object): CommandDraft => ({
  type: 'add-line',
  id: 'do',
  topicId: 'tea',
  kind: 'action',
  text: 'Brew',
  ...extra,
})
const edit = (extra: object): CommandDraft => ({
  type: 'edit-line',
  lineId: 'do',
  kind: 'action',
  text: 'Brew',
  ...extra,
})
const line = (board: Board) => viewBoard(board, 'participant').lines.find(({ id }) => id === 'do')

describe('the owner of an action', () => {
  it('is a participant, with a due date, until its author changes that', () => {
    const board = act(withTopics(), ana, add(assigned))
    expect(line(board)).toMatchObject({ kind: 'action', authorId: 'ana', ...assigned })
    expect(line(act(board, ana, edit({ ...assigned, ownerId: 'mo' })))).toMatchObject({ ...assigned, ownerId: 'mo' })
    expect(line(act(board, ana, edit({ text: 'Steep' })))).toMatchObject({ text: 'Steep', ...assigned })
    const nobody = line(act(board, ana, edit({ ownerId: null, due: null })))
    expect(nobody).not.toHaveProperty('ownerId')
    expect(nobody).not.toHaveProperty('due')
    expect(line(act(board, ana, { ...edit({}), kind: 'note' } as CommandDraft))).not.toHaveProperty('ownerId')
  })
  it('must be on the board, and not removed', () => {
    const board = act(withTopics(), ana, add(assigned))
    const without = act(board, mo, { type: 'remove-participant', participantId: 'bo' })
    for (const [there, ownerId] of [
      [board, 'nobody'],
      [without, 'bo'],
    ] as const) {
      expect(answer(there, ana, { ...add({ ownerId }), id: 'more' })).toBe('no-such-participant')
      expect(answer(there, ana, edit({ ownerId }))).toBe('no-such-participant')
    }
    expect(answer(board, bo, edit({ ownerId: 'ana' }))).toBe('not-yours')
  })
})
