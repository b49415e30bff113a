'use client'

import { Pencil } from 'lucide'
import { type FormEvent, type ReactNode, useId, useState } from 'react'
import { flushSync } from 'react-dom'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { NoteVisibilityHint } from '#components/board/topics/note-visibility-hint.tsx'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#domains/board/model/state'
import { t, tIn } from '#lib/translation/t'
import { useAnswers } from './answers-context.tsx'
import { useAnswerField } from './use-answer-field.ts'

type Props = {
  topicId: Id
  /** The id of the element with the topic's title. */
  titleId: string
  isInUse: boolean
  /** Called when the answer leaves the field. */
  onSend?: (() => void) | undefined
}

/** The question, and the field for its answer. */
export function AnswerForm({ topicId, titleId, isInUse, onSend }: Props): ReactNode {
  const { setFocusedId } = useAnswers()
  const { field, text, send, error, hintId, formProps, fieldProps } = useAnswerField(topicId)
  const id = useId()

  // The button and the hint stay after a blur, or what is below them would move in the middle of a press.
  const [wasFocused, setWasFocused] = useState(false)
  const showsButton = isInUse || wasFocused

  // An iPhone opens its keyboard only during the tap, so the field must be there at once.
  function openField(): void {
    flushSync(() => setFocusedId(topicId))
    field.current?.focus()
  }

  function handleFocus(): void {
    setFocusedId(topicId)
    setWasFocused(true)
  }

  function handleSent(): void {
    setFocusedId(null)
    onSend?.()
  }

  function handleSubmit(event: FormEvent): void {
    event.preventDefault()
    if (text) send(handleSent)
    else field.current?.focus()
  }

  return (
    <form className="answer-form" {...formProps} onSubmit={handleSubmit}>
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
          {...fieldProps}
          id={id}
          placeholder={t('One sentence is enough')}
          aria-labelledby={`${id}question ${titleId}`}
          onFocus={handleFocus}
        />
        <Icon of={Pencil} size={18} />
      </div>
      {error ? <RefusalText id={hintId}>{error}</RefusalText> : null}
      {showsButton ? (
        <SendButton variant="secondary" busy={false}>
          {t('Add')}
        </SendButton>
      ) : null}
      {error ? null : <NoteVisibilityHint id={hintId} hidden={!showsButton} />}
    </form>
  )
}
