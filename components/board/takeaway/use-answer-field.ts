import { type FocusEvent, type RefObject, useEffectEvent, useId, useLayoutEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { answerField } from '#components/board/live/places.ts'
import { focusAtEnd } from '#components/board/parts/focus-fields.ts'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { sentenceOf, type TextDraft } from '#components/board/texts/text-commands.ts'
import { textOfField } from '#components/board/texts/text-homes.ts'
import { useTextField } from '#components/board/texts/use-text-field.ts'
import type { Id } from '#domains/board/model/state'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { t } from '#lib/translation/t'
import { useAnswers } from './answers-context.tsx'
import { wholeHour } from './topics-to-ask-about.ts'

type Field = RefObject<HTMLTextAreaElement | null>

export function useTypedAnswer(questionId: Id): string {
  return useBoard((state) => sentenceOf(textOfField(state, answerField(questionId))?.command) ?? '')
}

/** Connects a form and its `GrowingField` to the viewer's answer to a question. */
export function useAnswerField(questionId: Id) {
  const { store } = useBoardLive()
  const { setFocusedId } = useAnswers()
  const field = useRef<HTMLTextAreaElement>(null)
  const hintId = useId()

  const place = answerField(questionId)
  const textField = useTextField({
    field: place,
    read: () => commandOfAnswer(questionId, field.current?.value ?? ''),
    show(command) {
      if (field.current) field.current.value = sentenceOf(command) ?? ''
    },
  })
  useHandOverFocus(field, questionId)

  const text = useTypedAnswer(questionId)
  const tooLong = tooLongText(text, TEXT_LIMITS.note)
  const refusal = useBoard(({ refusals }) => refusals[place]?.message)
  const error = tooLong ?? refusal

  function onInput(): void {
    textField.write()
    setFocusedId(questionId)
  }

  /** `onSent` is called once the answer has left the field. */
  function send(onSent: () => void): void {
    if (tooLong) store.announce(tooLong)
    else textField.send({ onSent, onSaved: () => store.announce(t('Note saved.')) })
  }

  // While another window is in front, the field is still this page's active element.
  function onBlur({ currentTarget, relatedTarget }: FocusEvent<HTMLFormElement>): void {
    if (!currentTarget.contains(relatedTarget ?? document.activeElement)) setFocusedId(null)
  }

  const formProps = { noValidate: true, onInput, onBlur }
  const fieldProps = {
    ref: field,
    text,
    'data-key': 'answer',
    'aria-invalid': error ? true : undefined,
    'aria-describedby': hintId,
    onFocus: () => setFocusedId(questionId),
  }
  return { field, text, send, error, hintId, formProps, fieldProps }
}

function commandOfAnswer(questionId: Id, text: string): TextDraft {
  if (questionId === wholeHour) return { type: 'set-takeaway', text }

  return { type: 'add-line', kind: 'takeaway', topicId: questionId, text }
}

/** Gives a new field the focus if it replaces one of the same question that had it, as when the board closes. */
function useHandOverFocus(field: Field, questionId: Id): void {
  const { focusedId, setFocusedId } = useAnswers()

  const handOver = useEffectEvent((input: HTMLTextAreaElement) => {
    // It may have got the focus before the scripts started.
    if (document.activeElement === input) return setFocusedId(questionId)
    if (focusedId !== questionId) return

    if (document.activeElement === document.body) focusAtEnd(input)
    else setFocusedId(null)
  })
  useLayoutEffect(() => {
    if (field.current) handOver(field.current)
  }, [field])
}
