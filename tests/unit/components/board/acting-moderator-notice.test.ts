import { createElement, type ReactNode } from 'react'
import { expect, it } from 'vitest'
import { ActingModeratorNotice } from '#components/board/bar/acting-moderator-notice.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { aBoard, act, by } from '#tests/unit/board/boards'
import { drawn, wordsOf } from './drawn.ts'

/** The notice after a minute without a moderator. */
function Away(): ReactNode {
  useBoardLive().store.setPresence({ present: 3, away: true })
  return createElement(ActingModeratorNotice)
}
const notice = (board: ReturnType<typeof aBoard>) => wordsOf(drawn(board, 'bo', createElement(Away)))

it('appears from the start of the meeting until the board is closed, even if no one has opened a phase', () => {
  const missing = 'The moderator has stepped away. After 3 minutes, anyone here can take over.'
  const phase = (name: 'voting' | 'closed') => act(aBoard(), by('mo'), { type: 'set-phase', phase: name })
  expect(notice(aBoard())).toBe(missing.replace('The moderator has stepped away', 'No moderator is here right now'))
  expect(notice(phase('voting'))).toBe(missing)
  expect(notice(phase('closed'))).toBe('')
})
