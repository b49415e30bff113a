import { createElement, type ReactNode } from 'react'
import { expect, it } from 'vitest'
import { ActingModeratorNotice } from '#components/board/bar/acting-moderator-notice.tsx'
import { BoardMenu } from '#components/board/dialogs/board-menu.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Board } from '#domains/board/model/state'
import { wallBoards } from '#tests/support/board/wall-boards'
import { aBoard, act, by, minutes, noon } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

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

/** A part of the board after three minutes without a moderator, and what a screen reader hears. */
function LongAway({ part }: { part: () => ReactNode }): ReactNode {
  const { store } = useBoardLive()
  store.setPresence({ present: 3, away: true, longAway: true })
  return createElement('div', null, createElement(part), store.get().news.text)
}
const shown = (part: () => ReactNode, board: Board, now = noon) =>
  wordsOf(drawn(board, 'bo', createElement(LongAway, { part }), now))

const room = wallBoards()
const talking = room.discussing(room.collecting())
const twoTables = room.discussing(room.split(room.collecting(), 2), 0)

it.each([
  ['a topic', talking],
  ['a phase', room.moderate(room.voting(room.collecting()), { type: 'start-clock', seconds: 300 })],
  ['another table', room.moderate(twoTables, { type: 'start-topic', topicId: 'topic-0', table: 2 })],
])('leaves Take over to the Menu while the timer of %s runs', (_, board) => {
  expect(shown(ActingModeratorNotice, board)).toBe('')
  expect(shown(BoardMenu, board)).toContain('Take over')
  expect(shown(ActingModeratorNotice, board, noon + minutes(6))).toContain('Take over')
})

it('appears while the timer is paused', () => {
  expect(shown(ActingModeratorNotice, room.moderate(talking, { type: 'pause-timebox' }))).toContain('Take over')
})

it('has no Take over in the Menu while a moderator is here, or for someone who has not joined', () => {
  expect(drawn(talking, 'bo', createElement(BoardMenu))).not.toContain('Take over')
  expect(drawn(talking, null, createElement(LongAway, { part: BoardMenu }))).not.toContain('Take over')
})

it('offers Sign in to everyone who is signed out, and returns to the board', () => {
  const html = (who: 'ana' | 'bo' | null) => drawn(talking, who, createElement(Away), noon + minutes(6))
  const link = /href="\/sign-in\?to=%2Fevents%2Fmay%2Fboard"[^>]*>Sign in</

  expect(html(null)).toMatch(link)
  expect(html('ana')).toMatch(link)
  expect(html('bo')).not.toContain('Sign in')
})
