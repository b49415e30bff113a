import { expect, it, onTestFinished, vi } from 'vitest'
import { privateViewOfParticipant } from '#domains/board/view/view'
import { aBoard, act, by, discussingTea, withTopics } from '#tests/unit/board/boards'

it('builds a private view without Map.groupBy, as a practice board must in Safari before 17.4', () => {
  const note = { type: 'add-line', id: 'brew', topicId: 'tea', kind: 'note', text: 'Brew' } as const
  const board = act(discussingTea(withTopics(aBoard({ chathamHouse: true }))), by('mo'), note)
  const groupBy = vi.spyOn(Map, 'groupBy')
  onTestFinished(() => groupBy.mockRestore())
  expect(privateViewOfParticipant(board, 'mo', true)?.unnamed).toEqual(['brew'])
  expect(groupBy).not.toHaveBeenCalled()
})
