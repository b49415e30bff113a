import { usePathname } from 'next/navigation'
import { useEffect, useLayoutEffect, useState } from 'react'
import { formControlsOf, keepsOwnDraft } from '#components/ui/form-controls.ts'

type TextField = HTMLInputElement | HTMLTextAreaElement

const textTypes = ['text', 'email', 'url', 'textarea']

/**
 * Puts unsent text back into a form when its page returns. A browser does that for a document, but the router renders its
 * pages anew. The text is only in memory, so signing out, which loads a new document, forgets it.
 */
export function useKeepTypedText(): void {
  const shownPath = usePathname()
  const [texts] = useState(() => new Map<string, string>())

  useEffect(() => {
    function remember({ target }: Event): void {
      if (isKept(target)) texts.set(keyOf(shownPath, target), target.value)
    }

    function forget({ target }: Event): void {
      if (target instanceof HTMLFormElement)
        for (const field of keptFieldsOf(target)) texts.delete(keyOf(shownPath, field))
    }

    const stop = new AbortController()
    addEventListener('input', remember, stop)
    addEventListener('submit', forget, { capture: true, signal: stop.signal })
    return () => stop.abort()
  }, [shownPath, texts])

  useLayoutEffect(() => {
    for (const field of [...document.forms].flatMap(keptFieldsOf)) {
      const text = texts.get(keyOf(shownPath, field))
      // A filled field may have a newer value.
      if (text && !field.value) field.value = text
    }
  }, [shownPath, texts])
}

const keyOf = (path: string, { id, name }: TextField): string => JSON.stringify([path, id, name])

const keptFieldsOf = (form: HTMLFormElement): TextField[] => formControlsOf(form).filter(isKept)

/** Leaves out forms that store their own drafts: those with `UnsavedDraft`, and the board's, which have no `action`. */
function isKept(field: EventTarget | null): field is TextField {
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return false

  const { form, id, type } = field
  return id !== '' && textTypes.includes(type) && form?.hasAttribute('action') === true && !keepsOwnDraft(form)
}
