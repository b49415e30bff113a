'use client'

import { createContext, type ReactNode, use, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { answerField } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { useOnStartOver } from '#components/board/parts/use-on-start-over.ts'
import { textOfField } from '#components/board/texts/text-homes.ts'
import type { Id } from '#domains/board/model/state'
import type { TopicView } from '#domains/board/view/view'
import { wholeHour } from './topics-to-ask-about.ts'

/** About the questions “What should we remember?” and “What’s your takeaway?”. Their ids are topics', or `wholeHour`. */
type Answers = {
  /** The question whose field has the focus. */
  focusedId: Id | null
  /** The topics whose question was announced to screen readers, or that ended before the page loaded. */
  announcedIds: Set<Id>
  setFocusedId(questionId: Id | null): void
}

const AnswersContext = createContext<Answers | null>(null)

/** Remembers which question the viewer is at while the board changes its layout. */
export function AnswersProvider({ children }: { children: ReactNode }): ReactNode {
  const { store } = useBoardLive()
  const [focusedId, setFocusedId] = useState<Id | null>(null)
  const [announcedIds] = useState(() => new Set(store.get().view.topics.flatMap(idIfDiscussed)))

  useOnStartOver(() => {
    setFocusedId(null)
    announcedIds.clear()
  })

  return <AnswersContext value={{ focusedId, announcedIds, setFocusedId }}>{children}</AnswersContext>
}

const idIfDiscussed = ({ id, status }: TopicView) => (status === 'discussed' ? [id] : [])

export function useAnswers(): Answers {
  const answers = use(AnswersContext)
  if (!answers) throw new Error('useAnswers needs an AnswersProvider')
  return answers
}

/** The questions whose field has text. */
export function useTypedIds(): Id[] {
  return useBoard(typedIdsOf, haveSameItems)
}

function typedIdsOf(state: BoardState): Id[] {
  return state.texts.flatMap((text) => {
    const id = 'topicId' in text.command ? text.command.topicId : wholeHour
    return textOfField(state, answerField(id)) === text ? [id] : []
  })
}

/** The questions whose field has the focus or text, the focused one first. Their fields stay whatever the room does. */
export function useBegunIds(): Id[] {
  const { focusedId } = useAnswers()
  const typedIds = useTypedIds()
  return focusedId ? [focusedId, ...typedIds] : typedIds
}

export function useBegunTopic(): TopicView | undefined {
  const ids = useBegunIds()
  return useBoard(({ index }) => ids.flatMap((id) => index.topics.get(id) ?? [])[0])
}
