import { startTransition, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { DraftKeeper } from '#components/editor/draft-keeper.ts'
import { type FormAction, type FormValues, formValues } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { newId } from '#lib/ids'
import { useReviewDrafts } from './review-drafts.tsx'

/** The id and name of a form's one field, with its saved `text` and the notes' `revision` as the page shows them. */
type Field = { field: string; name: 'markdown' | 'takeaway'; text: string; revision: string }

/** Gives a form of the review the editor's keeper, and saves without leaving the page. Spread `form` on the element. */
export function useEditForm(action: FormAction, { field, name, text, revision }: Field) {
  const { drafts, placeOf, showDraft, setIsOpen } = useReviewDrafts()
  const ref = useRef<HTMLFormElement>(null)
  const keeper = useRef<DraftKeeper>(null)
  const saved = { field, revision, base: text, [name]: text }
  // Fixed at first, since a refresh of the page would pair the typed text with a newer revision.
  const [opening] = useState<FormValues>(saved)
  const [outdated, setOutdated] = useState<FormValues>()

  const report = () => showDraft(field, keeper.current?.unsaved ?? null)

  function close(): void {
    keeper.current?.startOver(saved)
    report()
    setIsOpen(field, false)
  }

  const saveInPlace: FormAction = async (before, data) => {
    data.set('inPlace', 'on')
    const state = await action(before, data)
    const isSaved = state && !state.values.topicId
    if (!isSaved) return state
    if (keeper.current?.hasChangedSinceSent) return { ...state, values: formValues(data) }

    // In a transition, the form closes together with the arrival of the new text.
    startTransition(close)
    return state
  }
  const { failure, submit, state } = useForm(typeof window === 'undefined' ? action : saveInPlace)
  const answer = state.values

  const start = useEffectEvent((form: HTMLFormElement) => {
    keeper.current = new DraftKeeper(form, placeOf(field), { ...opening, ...answer, formId: newId() }, name)
    keeper.current.start(null)
    report()
  })
  useEffect(() => {
    if (ref.current) start(ref.current)
    return () => keeper.current?.stop()
  }, [])

  const takeAnswer = useEffectEvent((values: FormValues) => {
    if (!values.topicId || !keeper.current) return
    if (!keeper.current.takeAnswer(values)) setOutdated(values)
    report()
  })
  useLayoutEffect(() => takeAnswer(answer), [answer])

  const values: FormValues = { ...opening, ...answer, ...(answer === outdated && { overlaps: '' }) }
  const isUnsaved = field in drafts

  // What is typed into an untouched form is typed into the notes that the page shows then.
  const followPage = useEffectEvent((shown: string) => {
    if (shown !== opening.revision && !keeper.current?.unsaved) keeper.current?.startOver(saved)
  })
  useEffect(() => followPage(revision), [revision])

  function onInput(): void {
    // That form has no Cancel.
    const isEmptied = name === 'takeaway' && !(document.getElementById(field) as HTMLInputElement).value.trim()
    if (isEmptied) keeper.current?.startOver(saved)
    report()
  }

  useEffect(() => {
    if (failure) document.getElementById(field)?.focus()
  }, [failure, field])

  // The form has one field, so its problem is the whole message.
  const problem = failure && { message: Object.values(failure.fields ?? {}).flat()[0] ?? failure.message }
  return { problem, values, isUnsaved, close, form: { ref, action: submit, onInput, autoComplete: 'off' } }
}
