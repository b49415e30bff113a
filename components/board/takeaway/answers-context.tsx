'use client'

import { createContext, type ReactNode, use, useEffect, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { draftOwnerOf } from '#components/board/parts/use-draft.ts'
import { useOnStartOver } from '#components/board/parts/use-on-start-over.ts'
import { noteDraftName } from '#components/board/topics/use-note-draft.ts'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import { hasRun, type Id } from '#domains/board/model/state'
import type { BoardView, TopicView } from '#domains/board/view/view'
import { refusedAnswerOf } from './refused-answer.ts'
import { wholeHour } from './topics-to-ask-about.ts'

/** The viewer's unsent answers to “What should we remember?” and “What’s your takeaway?”. */
type Answers = {
  /** By question. A question's id is that of its topic, or `wholeHour`. */
  drafts: Readonly<Record<Id, string>>
  /** False until this tab's stored drafts are read, which the server can't do. */
  isRestored: boolean
  /** The question whose field has the focus. */
  focusedId: Id | null
  /** The topics whose question was announced to screen readers, or that ended before the page loaded. */
  announcedIds: Set<Id>
  setDraft(questionId: Id, text: string): void
  setFocusedId(questionId: Id | null): void
}

const AnswersContext = createContext<Answers | null>(null)

// Not translated: a key. It names an answer's draft, and the place of its refusal.
export const answerKey = (boardId: Id, questionId: Id): string =>
  questionId === wholeHour ? `takeaway ${boardId}` : `answer ${questionId}`

/** Keeps unsent answers while the board changes its layout, and in this tab's storage for a reload. */
export function AnswersProvider({ children }: { children: ReactNode }): ReactNode {
  const { store, boardId, discardRefusedText } = useBoardLive()
  const who = useBoard(draftOwnerOf)
  const [drafts, setDrafts] = useState<Answers['drafts']>({})
  const [isRestored, setIsRestored] = useState(false)
  const [focusedId, setFocusedId] = useState<Id | null>(null)
  const [announcedIds] = useState(() => new Set(store.get().view.topics.flatMap(idIfDiscussed)))

  useEffect(() => {
    const stored = readStoredDrafts(who, boardId, store.get().view)
    setDrafts((typed) => ({ ...stored, ...typed }))
    setIsRestored(true)
  }, [who, boardId, store])

  function setDraft(questionId: Id, text: string): void {
    // A refused answer that stayed in its field is replaced by what is typed there.
    const refused = refusedAnswerOf(store.get(), questionId, drafts[questionId])
    if (refused) discardRefusedText(refused.command)

    setDrafts((others) => ({ ...others, [questionId]: text }))
    storeTabDraft(draftKey(who, answerKey(boardId, questionId)), text)
  }

  // The real meeting must not begin with a rehearsal's unsent answers, or its unsent note.
  useOnStartOver(() => {
    for (const questionId of Object.keys(drafts)) setDraft(questionId, '')
    storeTabDraft(draftKey(who, noteDraftName(boardId)), '')
    setFocusedId(null)
    announcedIds.clear()
  })

  return (
    <AnswersContext value={{ drafts, isRestored, focusedId, announcedIds, setDraft, setFocusedId }}>
      {children}
    </AnswersContext>
  )
}

const idIfDiscussed = ({ id, status }: TopicView) => (status === 'discussed' ? [id] : [])

/** Skips topics that never started, since a reloaded practice board starts over with the same ids. */
function readStoredDrafts(who: string, boardId: Id, view: BoardView): Answers['drafts'] {
  const startedIds = view.topics.filter((topic) => topic.status !== 'open' || hasRun(topic)).map(({ id }) => id)
  const drafts = [...startedIds, wholeHour].map((id) => [id, readTabDraft(draftKey(who, answerKey(boardId, id)))])
  return Object.fromEntries(drafts.filter(([, text]) => text))
}

export function useAnswers(): Answers {
  const answers = use(AnswersContext)
  if (!answers) throw new Error('useAnswers needs an AnswersProvider')
  return answers
}

/** The questions whose field has text. */
export function useTypedIds(): Id[] {
  const { drafts } = useAnswers()
  return Object.keys(drafts).filter((id) => drafts[id]?.trim())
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
