import { expect, it } from 'vitest'
import { createBoardLive } from '#components/board/live/live-board.ts'
import { createPracticeServer } from '#components/board/live/practice-server.ts'
import { viewBoard } from '#domains/board/view/view'
import { act, by, noon, withTopics } from '#tests/unit/board/boards'

it('keeps a newer view when the answer about who is here comes late', async () => {
  const older = withTopics()
  const newer = viewBoard(act(older, by('mo'), { type: 'set-phase', phase: 'voting' }), 'public')
  const viewer = { member: null, moderator: false, going: false }
  const first = { boardId: 'board', now: noon, present: 1, viewer, view: newer, me: null }
  const { store, refreshPresence: lookAround } = createBoardLive(
    first,
    createPracticeServer(older).serverFor('moderator'),
  )
  lookAround()
  await expect.poll(() => store.get().here).not.toBeNull()
  expect(store.get().view.phase).toBe('voting')
})
