'use client'

import { ArrowDown, ArrowUp, ArrowUpToLine, CircleParking, type IconNode, Merge, Split, Undo2 } from 'lucide'
import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { CommandItem, DialogItem, MenuItem } from '#components/board/parts/menu-items.tsx'
import type { TopicView } from '#domains/board/view/view'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'
import { moveTopic } from './move-topic.ts'
import { type Move, openTopicIds } from './reorder-topics.ts'

const moves = perLanguage((): { move: Move; icon: IconNode; words: string }[] => [
  { move: 'top', icon: ArrowUpToLine, words: t('Move to top') },
  { move: 'up', icon: ArrowUp, words: t('Move up') },
  { move: 'down', icon: ArrowDown, words: t('Move down') },
])

/** What a moderator can do with a topic on an open board, besides hiding and removing it. */
export function ModeratorTopicItems({ topic }: { topic: TopicView }): ReactNode {
  const { id: topicId, title, status, merged = [] } = topic
  const hasOthers = useBoard(({ view }) => openTopicIds(view).length > 1)
  return (
    <>
      {status === 'open' && hasOthers ? <MoveAndMergeItems topic={topic} /> : null}
      {status === 'discussing'
        ? null
        : merged.map((other) => (
            <CommandItem key={other.id} icon={Split} command={{ type: 'unmerge-topic', topicId: other.id }}>
              {t('Unmerge {title}', { title: other.title })}
            </CommandItem>
          ))}
      {status === 'open' || status === 'discussing' ? (
        <CommandItem
          icon={CircleParking}
          command={{ type: 'park-topic', topicId }}
          aria-label={t('Park {title}', { title })}
        >
          {tIn('verb', 'Park')}
        </CommandItem>
      ) : null}
      {status === 'parked' || status === 'discussed' ? (
        <CommandItem icon={Undo2} command={{ type: status === 'parked' ? 'unpark-topic' : 'return-topic', topicId }}>
          {t('Back to the list')}
        </CommandItem>
      ) : null}
    </>
  )
}

function MoveAndMergeItems({ topic: { id: topicId, title } }: { topic: TopicView }): ReactNode {
  const live = useBoardLive()
  return (
    <>
      {moves().map(({ move, icon, words }) => (
        <MenuItem key={words} icon={icon} onPress={() => moveTopic(live, topicId, move)}>
          {words}
        </MenuItem>
      ))}
      <DialogItem
        icon={Merge}
        aria-label={t('Merge {title} with another topic', { title })}
        dialog={{ kind: 'merge', topicId }}
      >
        {t('Merge…')}
      </DialogItem>
    </>
  )
}
