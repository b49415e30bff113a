import { createElement, type ReactNode } from 'react'
import { expect, it } from 'vitest'
import { ParticipantList } from '#components/board/dialogs/participant-list.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { aBoard, act, site } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/drawn'

function People({ here }: { here?: string[] }): ReactNode {
  const { store } = useBoardLive()
  if (here) store.setHere(here)
  return createElement(ParticipantList)
}

it('marks who is away, and tells two guests with the same name apart, also in the button that removes them', () => {
  const board = act(aBoard(), site, { type: 'join', participantId: 'two', personId: null, name: 'Ana' })
  const list = (here?: string[]) => drawn(board, 'mo', createElement(People, here ? { here } : {}))
  expect(wordsOf(list())).not.toContain('away')
  const words = wordsOf(list(['ana', 'mo']))
  expect(words).toMatch(/^Ana \(guest\) (?!away)/)
  expect(words).toContain('Bo Away')
  expect(words).toContain('Ana (2) (guest) Away')
  expect(list()).toContain('aria-label="Remove Ana (2) from the board"')
})
