import { type RefObject, useEffectEvent, useLayoutEffect } from 'react'
import { focusAtEnd } from '#components/board/parts/focus-fields.ts'
import type { Id } from '#domains/board/model/state'
import { useAnswers } from './answers-context.tsx'

type Field = RefObject<HTMLTextAreaElement | null>

/** Shows the topic's draft in the field. Text that was typed before the scripts started becomes the draft. */
export function useDraftInField(field: Field, topicId: Id): void {
  const { drafts, setDraft } = useAnswers()
  const text = drafts[topicId]

  const showDraft = useEffectEvent((input: HTMLTextAreaElement, draft: string | undefined) => {
    if (input.value === (draft ?? '')) return

    if (draft === undefined) setDraft(topicId, input.value)
    else input.value = draft
  })
  useLayoutEffect(() => {
    if (field.current) showDraft(field.current, text)
  }, [field, text])
}

/** Gives a new field the focus if it replaces one of the same topic that had it, as when the board closes. */
export function useHandOverFocus(field: Field, topicId: Id): void {
  const { focusedId, setFocusedId } = useAnswers()

  const handOver = useEffectEvent((input: HTMLTextAreaElement) => {
    // It may have got the focus before the scripts started.
    if (document.activeElement === input) return setFocusedId(topicId)
    if (focusedId !== topicId) return

    if (document.activeElement === document.body) focusAtEnd(input)
    else setFocusedId(null)
  })
  useLayoutEffect(() => {
    if (field.current) handOver(field.current)
  }, [field])
}
