'use client'

import { Pencil } from 'lucide'
import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { unansweredIdsOf, wholeHour } from '#components/board/takeaway/topics-to-ask-about.ts'
import { isOwnLine } from '#components/board/topics/own-line.ts'
import { NoteMoreButton } from '#components/board/topics/topic-note-list.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { Id } from '#domains/board/model/state'
import { isVisibleTakeaway } from '#domains/board/view/takeaways'
import type { LineView, TakeawayView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { TakeawayMoreButton, TakeawayText } from './takeaway-list.tsx'
import { useNoteSubject } from './use-note-subject.ts'

/** After the pile: what the viewer wrote, and then a strip for each question that is still open. */
export function OwnSentences({ onOpen }: { onOpen: (id: Id) => void }): ReactNode {
  const takeaway = useBoard(({ view, me }) => view.closing?.find(({ id }) => id === me?.takeaway?.id))
  const answers = useBoard(ownAnswersOf, haveSameItems)
  const unansweredIds = useBoard(unansweredIdsOf, haveSameItems)

  const openIds = takeaway ? unansweredIds : [wholeHour, ...unansweredIds]
  return (
    <ul className="own-sentences">
      {takeaway ? (
        <Sentence about={wholeHour} line={takeaway} menu={<TakeawayMoreButton takeaway={takeaway} isOwn />} />
      ) : null}
      {answers.map((line) => (
        <Sentence key={line.id} about={line.topicId} line={line} menu={<NoteMoreButton line={line} />} />
      ))}
      {openIds.map((id) => (
        <OpenQuestion key={id} id={id} onPress={() => onOpen(id)} />
      ))}
    </ul>
  )
}

export function ownAnswersOf(state: BoardState): LineView[] {
  return state.view.lines.filter((line) => isVisibleTakeaway(line) && isOwnLine(state, line))
}

function Sentence({ about, line, menu }: { about: Id; line: TakeawayView; menu: ReactNode }): ReactNode {
  const { title, seed } = useNoteSubject(about)
  return (
    <StickyNote as="li" seed={seed} className="own-sentence">
      <div>
        <p dir={directionOf(title)} className="fact font-semibold">
          {title}
        </p>
        <TakeawayText takeaway={line} />
      </div>
      {menu}
    </StickyNote>
  )
}

function OpenQuestion({ id, onPress }: { id: Id; onPress: () => void }): ReactNode {
  const { title, seed } = useNoteSubject(id)
  return (
    <StickyNote as="li" seed={seed} className="open-question needs-script">
      <button
        type="button"
        aria-label={t('One sentence on “{title}”', { title: bidiIsolate(title) })}
        onClick={onPress}
      >
        <bdi className="truncate">{title}</bdi>
        <Icon of={Pencil} size={18} />
      </button>
    </StickyNote>
  )
}
