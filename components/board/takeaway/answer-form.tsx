'use client'

import { Pencil } from 'lucide'
import { type FocusEvent, type FormEvent, type ReactNode, useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { NoteVisibilityHint } from '#components/board/topics/note-visibility-hint.tsx'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#domains/board/model/state'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { t, tIn } from '#lib/translation/t'
import { answerKey, useAnswers } from './answers-context.tsx'
import { useDraftInField, useHandOverFocus } from './use-answer-field.ts'

type Props = {
  topicId: Id
  /** The id of the element with the topic's title. */
  titleId: string
  isInUse: boolean
  /** Called when the answer leaves the field. */
  onSend?: (() => void) | undefined
  onSaved?: (() => void) | undefined
}

/** The question, and the field for its answer. If saving fails, the text comes back. */
export function AnswerForm({ topicId, titleId, isInUse, onSend, onSaved }: Props): ReactNode {
  const live = useBoardLive()
  const { drafts, setDraft, setFocusedId } = useAnswers()
  const field = useRef<HTMLTextAreaElement>(null)
  const id = useId()
  useDraftInField(field, topicId)
  useHandOverFocus(field, topicId)

  // The button and the hint stay after a blur, or what is below them would move in the middle of a press.
  const [wasFocused, setWasFocused] = useState(false)
  const showsButton = isInUse || wasFocused

  const text = drafts[topicId] ?? ''
  const place = answerKey(topicId)
  const tooLong = tooLongText(text, TEXT_LIMITS.note)
  const refusal = useBoard(({ refusals }) => refusals[place]?.message)
  const error = tooLong ?? refusal

  // An iPhone opens its keyboard only during the tap, so the field must be there at once.
  function openField(): void {
    flushSync(() => setFocusedId(topicId))
    field.current?.focus()
  }

  function handleFocus(): void {
    setFocusedId(topicId)
    setWasFocused(true)
  }

  function handleInput(): void {
    setDraft(topicId, field.current?.value ?? '')
    setFocusedId(topicId)
    live.store.clearRefusal(place)
  }

  // While another window is in front, the field is still this page's active element.
  function handleBlur({ currentTarget, relatedTarget }: FocusEvent<HTMLFormElement>): void {
    if (!currentTarget.contains(relatedTarget ?? document.activeElement)) setFocusedId(null)
  }

  async function send(event: FormEvent): Promise<void> {
    event.preventDefault()
    if (!text.trim()) return field.current?.focus()
    if (tooLong) return live.store.announce(tooLong)

    setDraft(topicId, '')
    setFocusedId(null)
    onSend?.()
    const outcome = await live.run(answerCommandOf(live.store.get(), { topicId, text: text.trim() }), place)
    if (!outcome.ok) return setDraft(topicId, text)

    live.store.announce(t('Note saved.'))
    onSaved?.()
  }

  return (
    <form
      className="answer-form"
      noValidate
      onInput={handleInput}
      onBlur={handleBlur}
      onSubmit={(event) => void send(event)}
    >
      <label id={`${id}question`} htmlFor={id} className="answer-question">
        {t('What should we remember?')}
      </label>
      {isInUse ? null : (
        <Button
          variant="secondary"
          size="small"
          className="answer-button"
          aria-describedby={titleId}
          onClick={openField}
        >
          {tIn('verb', 'Answer')}
        </Button>
      )}
      <div className="line-field">
        <GrowingField
          ref={field}
          id={id}
          text={text}
          data-key="answer"
          placeholder={t('One sentence is enough')}
          aria-labelledby={`${id}question ${titleId}`}
          aria-invalid={error ? true : undefined}
          aria-describedby={`${id}hint`}
          onFocus={handleFocus}
        />
        <Icon of={Pencil} size={18} />
      </div>
      {error ? <RefusalText id={`${id}hint`}>{error}</RefusalText> : null}
      {showsButton ? (
        <SendButton variant="secondary" busy={false}>
          {t('Add')}
        </SendButton>
      ) : null}
      {error ? null : <NoteVisibilityHint id={`${id}hint`} hidden={!showsButton} />}
    </form>
  )
}

function answerCommandOf({ view }: BoardState, answer: { topicId: Id; text: string }): CommandDraft {
  if (view.stage === 'closed') return { type: 'add-topic-takeaway', ...answer }

  return { type: 'add-line', kind: 'takeaway', ...answer }
}
