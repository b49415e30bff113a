'use client'

import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import type { Id } from '#lib/board/model/state'
import { type Move, moveTopicCommandOf, openTopicIds } from './reorder-topics.ts'

export function useMoveTopic(topicId: Id, title: string): (move: Move) => void {
  const { run, store } = useBoardLive()
  return (move) => {
    const ids = openTopicIds(store.get().view)
    const moved = moveTopicCommandOf(ids, topicId, move)
    if (!moved) {
      store.announce(`${bidiIsolate(title)} stays ${ids.indexOf(topicId) + 1} of ${ids.length}.`)
      return
    }
    void run(moved.command, `topic ${topicId}`).then(({ ok }) => {
      if (ok) store.announce(`${bidiIsolate(title)} is now ${moved.place} of ${ids.length}.`)
    })
  }
}
