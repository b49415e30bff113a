'use client'

import { Pencil } from 'lucide'
import { type FormEvent, type ReactNode, useId } from 'react'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { wholeHour } from '#components/board/takeaway/topics-to-ask-about.ts'
import { useAnswerField } from '#components/board/takeaway/use-answer-field.ts'
import { NoteVisibilityHint } from '#components/board/topics/note-visibility-hint.tsx'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import type { Id } from '#domains/board/model/state'
import { t, tIn } from '#lib/translation/t'

type Props = {
  /** A topic's id, or `wholeHour`. */
  id: Id
  /** The id of the element with the note's title. */
  titleId: string
  /** Whether someone else has answered. */
  isAnswered: boolean
  /** Called once the answer is sent, or the question is skipped. */
  onDone: () => void
}

/** One question of the closing round, with one field and one button. */
export function QuestionForm({ id, titleId, isAnswered, onDone }: Props): ReactNode {
  const { text, send, error, hintId, formProps, fieldProps } = useAnswerField(id)
  const headingId = useId()
  const answer = text.trim()

  function handleSubmit(event: FormEvent): void {
    event.preventDefault()
    // Enter in the empty field skips nothing.
    const wasButtonPressed = (event.nativeEvent as SubmitEvent).submitter !== null
    if (answer) send(onDone)
    else if (wasButtonPressed) onDone()
  }

  const skipLabel = isAnswered ? tIn('question', 'Next') : tIn('question', 'Skip')
  return (
    <form className={cx('answer-form', !answer && 'skips')} {...formProps} onSubmit={handleSubmit}>
      <h2 id={headingId} className="answer-question">
        {id === wholeHour ? t('What’s your takeaway?') : t('What should we remember?')}
      </h2>
      <div className="line-field">
        <GrowingField
          {...fieldProps}
          placeholder={isAnswered ? t('Add your own') : t('One sentence is enough')}
          aria-labelledby={id === wholeHour ? headingId : `${headingId} ${titleId}`}
        />
        <Icon of={Pencil} size={18} />
      </div>
      <SendButton variant={answer ? 'primary' : 'secondary'} busy={false}>
        {answer ? t('Add') : skipLabel}
      </SendButton>
      {error ? <RefusalText id={hintId}>{error}</RefusalText> : <NoteVisibilityHint id={hintId} hidden={!answer} />}
    </form>
  )
}
