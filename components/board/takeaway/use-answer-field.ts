import { type FocusEvent, type RefObject, useEffectEvent, useId, useLayoutEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { focusAtEnd } from '#components/board/parts/focus-fields.ts'
import { tooLongText } from '#components/board/parts/too-long.ts'
import type { Id } from '#domains/board/model/state'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { answerKey, useAnswers } from './answers-context.tsx'
import { refusedAnswerOf } from './refused-answer.ts'

type Field = RefObject<HTMLTextAreaElement | null>

/** Connects a form and its `GrowingField` to the draft of an answer. */
export function useAnswerField(questionId: Id) {
  const { store, boardId } = useBoardLive()
  const { drafts, setDraft, setFocusedId } = useAnswers()
  const field = useRef<HTMLTextAreaElement>(null)
  const hintId = useId()
  useDraftInField(field, questionId)
  useHandOverFocus(field, questionId)

  const text = drafts[questionId] ?? ''
  const place = answerKey(boardId, questionId)
  const tooLong = tooLongText(text, TEXT_LIMITS.note)
  const refusal = useBoard(({ refusals }) => refusals[place]?.message)
  const refused = useBoard((state) => refusedAnswerOf(state, questionId, text))
  const error = tooLong ?? refusal ?? refused?.reason

  function onInput(): void {
    setDraft(questionId, field.current?.value ?? '')
    setFocusedId(questionId)
    store.clearRefusal(place)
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
  return { field, text, place, tooLong, error, hintId, formProps, fieldProps }
}

/** Shows the draft in the field. Text that was typed before the scripts started becomes the draft. */
function useDraftInField(field: Field, questionId: Id): void {
  const { drafts, setDraft } = useAnswers()
  const text = drafts[questionId]

  const showDraft = useEffectEvent((input: HTMLTextAreaElement, draft: string | undefined) => {
    if (input.value === (draft ?? '')) return

    if (draft === undefined) setDraft(questionId, input.value)
    else input.value = draft
  })
  useLayoutEffect(() => {
    if (field.current) showDraft(field.current, text)
  }, [field, text])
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
