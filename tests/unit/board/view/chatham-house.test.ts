import { expect, it } from 'vitest'
import { withOwnAuthorship } from '#domains/board/view/chatham-house'
import { checkCommandInBrowser } from '#domains/board/view/optimistic-updates'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, noon, withTopics } from '#tests/unit/board/boards'

const noted = act(withTopics(aBoard({ chathamHouse: true })), by('ana'), {
  ...{ type: 'add-line', id: 'brew', topicId: 'tea', kind: 'note', text: 'Brew' },
} as const)
const board = act(noted, by('ana'), { type: 'offer-intro', topicId: 'naps' })
const shared = viewBoard(board, 'participant')
const me = (id: string) => privateViewOfParticipant(board, id, false)
const seenBy = (id: string) => withOwnAuthorship(shared, me(id))

it('lets people change what is theirs, though the shared view names no one', () => {
  expect(JSON.stringify([shared.topics, shared.lines])).not.toContain('ana')
  const remove = { type: 'remove-line', id: 'next', lineId: 'brew' } as const
  const withdraw = { type: 'withdraw-intro', id: 'next', topicId: 'naps' } as const
  for (const command of [remove, withdraw]) {
    expect(checkCommandInBrowser(seenBy('ana'), me('ana'), command, noon).ok).toBe(true)
    expect(checkCommandInBrowser(seenBy('bo'), me('bo'), command, noon).ok).toBe(false)
  }
  expect(seenBy('ana').lines).toMatchObject([{ authorId: 'ana' }])
  expect(seenBy('bo')).toBe(shared)
})
