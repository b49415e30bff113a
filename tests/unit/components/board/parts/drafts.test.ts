import { type ReactNode, useRef } from 'react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createBoardStore } from '#components/board/live/store.ts'
import { useDraft } from '#components/board/parts/use-draft.ts'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { noon, withTopics } from '#tests/unit/board/boards'
import { shownTo } from '#tests/unit/components/board/support/render-for-viewer'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'

beforeEach(() => {
  vi.stubGlobal('window', new EventTarget())
  vi.stubGlobal('sessionStorage', aStorage())
})
afterEach(() => void vi.unstubAllGlobals())

const kept = () => Object.keys(sessionStorage)

function Field(): ReactNode {
  useDraft('topic board title', useRef(null))('Half a thou')
  return null
}

/** A person leaves some text unsent. */
function typedBy(who: string | null, board: Board): void {
  shownTo(who, board, Field, {})
}

it('keeps drafts of different people in this tab apart', () => {
  for (const who of ['ana', 'bo', 'stranger', null]) typedBy(who, withTopics())
  expect(kept()).toHaveLength(4)
  typedBy('ana', withTopics())
  expect(kept()).toHaveLength(4)
})

it("deletes a person's drafts when their session ends, and nothing else", () => {
  typedBy('bo', withTopics())
  sessionStorage.setItem('board 7 bo', '[]')
  const first = {
    view: viewBoard(withTopics(), 'participant'),
    me: privateViewOfParticipant(withTopics(), 'bo', false),
    present: 1,
  }
  createBoardStore(
    first,
    { member: { id: 'person-bo', name: 'Bo' }, moderator: false, going: false },
    () => noon,
  ).signOut()
  expect(kept()).toEqual(['board 7 bo'])
})
