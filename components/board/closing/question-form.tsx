'use client'

import { Pencil } from 'lucide'
import { type FormEvent, type ReactNode, useId } from 'react'
import { flushSync } from 'react-dom'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { RefusalText } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { useAnswers } from '#components/board/takeaway/answers-context.tsx'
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
  /** Called once the answer is saved, or the question is skipped. */
  onDone: () => void
}

/** One question of the closing round, with one field and one button. The text stays until the server has it. */
export function QuestionForm({ id, titleId, isAnswered, onDone }: Props): ReactNode {
  const { run, store } = useBoardLive()
  const { setDraft } = useAnswers()
  const { text, place, tooLong, error, hintId, formProps, fieldProps } = useAnswerField(id)
  const isSaving = useIsCommandPending(place)
  const headingId = useId()
  const answer = text.trim()

  async function add(): Promise<void> {
    if (tooLong) return store.announce(tooLong)
    if (isSaving || !(await run(answerCommandOf(id, answer), place)).ok) return

    store.announce(t('Note saved.'))
    // At once, or a second tap could still find the text and send it again.
    flushSync(() => {
      setDraft(id, '')
      onDone()
    })
  }

  function handleSubmit(event: FormEvent): void {
    event.preventDefault()
    // Enter in the empty field skips nothing.
    const wasButtonPressed = (event.nativeEvent as SubmitEvent).submitter !== null
    if (answer) void add()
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
          readOnly={isSaving}
          placeholder={isAnswered ? t('Add your own') : t('One sentence is enough')}
          aria-labelledby={id === wholeHour ? headingId : `${headingId} ${titleId}`}
        />
        <Icon of={Pencil} size={18} />
      </div>
      <SendButton variant={answer ? 'primary' : 'secondary'} busy={isSaving}>
        {answer ? t('Add') : skipLabel}
      </SendButton>
      {error ? <RefusalText id={hintId}>{error}</RefusalText> : <NoteVisibilityHint id={hintId} hidden={!answer} />}
    </form>
  )
}

function answerCommandOf(id: Id, text: string): CommandDraft {
  return id === wholeHour ? { type: 'set-takeaway', text } : { type: 'add-topic-takeaway', topicId: id, text }
}
