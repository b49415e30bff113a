import { createElement, type ReactNode } from 'react'
import { expect, it } from 'vitest'
import { ParticipantList } from '#components/board/dialogs/participant-list.tsx'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, site } from '#tests/unit/board/boards'
import { drawn, wordsOf } from '#tests/unit/components/board/support/render-with-dialogs'

function People({ absent }: { absent?: string[] }): ReactNode {
  const { store } = useBoardLive()
  if (absent) store.setHere(['mo'], [], absent)
  return createElement(ParticipantList)
}

it('marks who is away, and tells two guests with the same name apart, also in the button for their actions', () => {
  const board = act(aBoard(), site, { type: 'join', participantId: 'two', personId: null, name: 'Ana' })
  const list = (absent?: string[]) => drawn(board, 'mo', createElement(People, absent ? { absent } : {}))
  expect(wordsOf(list())).not.toContain('Away')
  const words = wordsOf(list(['bo', 'two']))
  expect(words).toContain('Ana (guest) Same name Bo')
  expect(words).toContain('Bo Away')
  expect(words).toContain('Ana (2) (guest) Same name Away')
  expect(list()).toContain('aria-label="More for Ana (2) (guest)"')
})

it('marks equal names for the moderator alone, and says what to do', () => {
  const twice = act(aBoard(), site, { type: 'join', participantId: 'two', personId: null, name: 'bo' })
  const list = (board: Board, who: 'mo' | 'bo') => wordsOf(drawn(board, who, createElement(People)))

  expect(list(twice, 'mo').match(/Same name/g)).toHaveLength(2)
  expect(list(twice, 'mo')).toContain('One person twice?')
  expect(list(twice, 'bo') + list(aBoard(), 'mo')).not.toMatch(/Same name|twice/)
})

it('keeps a moderator’s actions folded', () => {
  expect(wordsOf(drawn(aBoard(), 'mo', createElement(People)))).not.toMatch(/Hide name|Make moderator|Remove/)
})
