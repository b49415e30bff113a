import { createElement } from 'react'
import { expect, it } from 'vitest'
import { ModeratorLog } from '#components/board/dialogs/moderator-log.tsx'
import { act, by, discussingTea, minutes, noon } from '#tests/unit/board/boards'
import { atEvent } from '#tests/unit/components/board/support/board-event'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

const mo = by('mo')
const removed = act(discussingTea(), mo, { type: 'remove-participant', participantId: 'bo' }, noon + minutes(3))
const log = (board: typeof removed, who: 'ana' | 'mo' | null) =>
  wordsOf(drawn(board, who, atEvent(createElement(ModeratorLog), { timeZone: 'Asia/Kolkata' })))

it("lists acts, latest first, in the event's time zone", () => {
  expect(log(removed, 'ana')).toBe(
    '5:33 PM Mo removed someone from the board 5:30 PM Mo started “Tea” 5:30 PM Mo started the discussion',
  )
  expect(log(removed, null)).toContain('5:30 PM A moderator started “Tea”')
})

it('shows moderators whom an act affected, and lets them undo the last one only', () => {
  expect(log(removed, 'mo')).toContain('5:33 PM You removed Bo from the board Undo 5:30 PM You started “Tea” 5:30 PM')
  const actId = [...removed.acts.keys()].at(-1) ?? ''
  const back = act(removed, mo, { type: 'undo', actId }, noon + minutes(4))
  expect(log(back, 'mo')).toContain(
    'You removed Bo from the board · undone by you 5:30 PM You started “Tea” Undo 5:30 PM',
  )
  expect(log(back, 'ana')).toContain('Mo removed Bo from the board · undone by Mo 5:30 PM')
  expect(log(back, null)).toContain('A moderator removed someone from the board · undone 5:30 PM')
})

it('says that there are no acts yet', () => {
  expect(log({ ...removed, acts: new Map() }, 'ana')).toBe('Nothing yet. What moderators do shows up here.')
})
