'use client'

import { type ReactNode, useId, useRef } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { useAnswers } from '#components/board/takeaway/answers-context.tsx'
import { Answer } from '#components/board/takeaway/takeaway-note.tsx'
import { wholeHour } from '#components/board/takeaway/topics-to-ask-about.ts'
import { useTypedAnswer } from '#components/board/takeaway/use-answer-field.ts'
import { isOwnLine } from '#components/board/topics/own-line.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { Id } from '#domains/board/model/state'
import { isVisibleTakeaway } from '#domains/board/view/takeaways'
import type { LineView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { QuestionForm } from './question-form.tsx'
import { useNoteSubject } from './use-note-subject.ts'
import type { Pile } from './use-pile.ts'
import { useUnsentWarning } from './use-unsent-warning.ts'

/** The front note with its question, and the edges of those behind it. */
export function QuestionPile({ pile: { ids, total, turn } }: { pile: Pile }): ReactNode {
  const [frontId, ...behindIds] = ids
  if (!frontId) return null

  const progress = total > 1 ? t('{count} of {total}', { count: total - behindIds.length, total }) : null
  return (
    <div data-home="front-note" className="question-pile needs-script">
      {behindIds.toReversed().map((id) => (
        <Edge key={id} id={id} />
      ))}
      <FrontNote key={frontId} id={frontId} progress={progress} onDone={turn} />
    </div>
  )
}

function Edge({ id }: { id: Id }): ReactNode {
  return <StickyNote seed={useNoteSubject(id).seed} className="pile-edge" />
}

function FrontNote({ id, progress, onDone }: { id: Id; progress: string | null; onDone: () => void }): ReactNode {
  const { title, seed } = useNoteSubject(id)
  const { focusedId } = useAnswers()
  const othersAnswer = useBoard((state) => othersAnswerOf(state, id))
  const note = useRef<HTMLDivElement>(null)
  const titleId = useId()

  const unsentText = useTypedAnswer(id)
  const hasWarned = useUnsentWarning(note, unsentText)
  const isLeftUnsent = hasWarned || (unsentText !== '' && focusedId !== id)

  return (
    <StickyNote ref={note} seed={seed} className="takeaway-note">
      {/* Gets the focus when the pile turns, so that a screen reader says what the next question is about. */}
      <div id="front-note" tabIndex={-1} className="front-note-head">
        {id === wholeHour ? null : <p className="fact text-muted">{t('About this topic')}</p>}
        <p id={titleId} dir={directionOf(title)} className="takeaway-note-title">
          {title}
        </p>
        <p className="fact pile-progress">{isLeftUnsent ? <mark>{t('Not added yet')}</mark> : progress}</p>
      </div>
      <QuestionForm id={id} titleId={titleId} isAnswered={othersAnswer !== undefined} onDone={onDone} />
      {othersAnswer ? (
        <div className="others-answer">
          <p className="fact text-muted">{t('Someone wrote')}</p>
          <Answer line={othersAnswer} />
        </div>
      ) : null}
    </StickyNote>
  )
}

export function othersAnswerOf(state: BoardState, topicId: Id): LineView | undefined {
  return state.index.linesOf.get(topicId)?.find((line) => isVisibleTakeaway(line) && !isOwnLine(state, line))
}
