'use client'

import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate } from '#components/board/live/labels-and-formatting.ts'
import { topicPlace } from '#components/board/live/places.ts'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { type Move, moveTopicCommandOf, openTopicIds } from './reorder-topics.ts'

export function useMoveTopic(topicId: Id, title: string): (move: Move) => void {
  const { run, store } = useBoardLive()
  return (move) => {
    const ids = openTopicIds(store.get().view)
    const moved = moveTopicCommandOf(ids, topicId, move)
    if (!moved) {
      store.announce(
        t('{title} stays {position} of {total}.', {
          title: bidiIsolate(title),
          position: ids.indexOf(topicId) + 1,
          total: ids.length,
        }),
      )
      return
    }
    void run(moved.command, topicPlace(topicId)).then(({ ok }) => {
      if (ok)
        store.announce(
          t('{title} is now {position} of {total}.', {
            title: bidiIsolate(title),
            position: moved.place,
            total: ids.length,
          }),
        )
    })
  }
}
