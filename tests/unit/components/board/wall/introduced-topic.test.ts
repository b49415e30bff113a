import { expect, it } from 'vitest'
import { Wall } from '#components/board/wall/projector-screen.tsx'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, by } from '#tests/unit/board/boards'
import { event } from '#tests/unit/components/board/support/board-event'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const wall = (board: Board) => wordsOf(shownTo(null, board, Wall, { event, address: null }))

it('says that someone will introduce the next topic, until they change their mind', () => {
  const proposed = act(aBoard(), by('ana'), { type: 'propose', id: 'tea', title: 'Tea', details: '', anonymous: true })
  const ready = act(proposed, by('mo'), { type: 'set-phase', phase: 'discussing' })
  const offered = act(ready, by('bo'), { type: 'offer-intro', topicId: 'tea' })

  expect(wall(offered)).toContain('Someone will introduce it.')
  expect(wall(act(offered, by('bo'), { type: 'withdraw-intro', topicId: 'tea' }))).not.toContain('introduce')
})
