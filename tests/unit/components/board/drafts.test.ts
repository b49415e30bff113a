import { createElement, type ReactElement, type ReactNode, useRef } from 'react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createBoardStore } from '#components/board/live/store.ts'
import { useDraft } from '#components/board/parts/use-draft.ts'
import { CurrentTopicPanel } from '#components/board/stage/current-topic-panel.tsx'
import type { Board } from '#lib/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#lib/board/view/view'
import { act, by, discussingTea, noon, withTopics } from '#tests/unit/board/boards'
import { shownTo } from './cards.ts'

/** A tab's storage. As in a browser, entries are properties of it. */
function aStorage(): Storage {
  const own = (value: unknown) => ({ value, enumerable: false })
  const storage: Record<string, string> = {}
  return Object.defineProperties(storage, {
    getItem: own((key: string) => storage[key] ?? null),
    setItem: own((key: string, text: string) => {
      storage[key] = text
    }),
    removeItem: own((key: string) => delete storage[key]),
  }) as unknown as Storage
}

beforeEach(() => void vi.stubGlobal('sessionStorage', aStorage()))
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

function StageSeen({ see }: { see: (key: string | null) => void }): ReactNode {
  const stage = CurrentTopicPanel() as ReactElement<{ children: ReactElement }>
  see(stage.props.children.key)
  return createElement('main', null, stage)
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

it('starts an empty form for each topic, so that a draft is not sent to the next one', () => {
  const keys: (string | null)[] = []
  const tea = discussingTea()
  const naps = act(act(tea, by('mo'), { type: 'finish-topic' }), by('mo'), { type: 'start-topic', topicId: 'naps' })
  for (const board of [tea, naps]) shownTo('ana', board, StageSeen, { see: (key) => keys.push(key) })
  expect(keys).toEqual(['tea', 'naps'])
})
