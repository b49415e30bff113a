'use client'

import { createContext, type ReactNode, use, useEffect, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { draftOwnerOf } from '#components/board/parts/use-draft.ts'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { Id } from '#domains/board/model/state'
import type { TopicView } from '#domains/board/view/view'

/** The viewer's unsent answers to “What should we remember?”. */
type Answers = {
  /** By topic. */
  drafts: Readonly<Record<Id, string>>
  /** The topic whose field has the focus. */
  focusedId: Id | null
  /** The topics whose question was announced to screen readers, or that ended before the page loaded. */
  announcedIds: Set<Id>
  setDraft(topicId: Id, text: string): void
  setFocusedId(topicId: Id | null): void
}

const AnswersContext = createContext<Answers | null>(null)

// Not translated: a key. It names a topic's draft, and the place of its refusal.
export const answerKey = (topicId: Id): string => `answer ${topicId}`

/** Keeps unsent answers while the board changes its layout, and in this tab's storage for a reload. */
export function AnswersProvider({ children }: { children: ReactNode }): ReactNode {
  const { store } = useBoardLive()
  const who = useBoard(draftOwnerOf)
  const [drafts, setDrafts] = useState<Answers['drafts']>({})
  const [focusedId, setFocusedId] = useState<Id | null>(null)
  const [announcedIds] = useState(() => new Set(store.get().view.topics.flatMap(idIfDiscussed)))

  useEffect(() => {
    const stored = readStoredDrafts(who, store.get().view.topics)
    setDrafts((typed) => ({ ...stored, ...typed }))
  }, [who, store])

  function setDraft(topicId: Id, text: string): void {
    setDrafts((others) => ({ ...others, [topicId]: text }))
    storeTabDraft(draftKey(who, answerKey(topicId)), text)
  }

  return <AnswersContext value={{ drafts, focusedId, announcedIds, setDraft, setFocusedId }}>{children}</AnswersContext>
}

const idIfDiscussed = ({ id, status }: TopicView) => (status === 'discussed' ? [id] : [])

/** Skips open topics, since a reloaded practice board starts over with the same ids. */
function readStoredDrafts(who: string, topics: readonly TopicView[]): Answers['drafts'] {
  const started = topics.filter(({ status }) => status !== 'open')
  const drafts = started.map(({ id }) => [id, readTabDraft(draftKey(who, answerKey(id)))])
  return Object.fromEntries(drafts.filter(([, text]) => text))
}

export function useAnswers(): Answers {
  const answers = use(AnswersContext)
  if (!answers) throw new Error('useAnswers needs an AnswersProvider')
  return answers
}

/** The topics whose field has the focus or text, the focused one first. Their fields stay whatever the room does. */
export function useBegunIds(): Id[] {
  const { drafts, focusedId } = useAnswers()
  const typedIds = Object.keys(drafts).filter((id) => drafts[id]?.trim())
  return focusedId ? [focusedId, ...typedIds] : typedIds
}

export function useBegunTopic(): TopicView | undefined {
  const ids = useBegunIds()
  return useBoard(({ index }) => ids.flatMap((id) => index.topics.get(id) ?? [])[0])
}
