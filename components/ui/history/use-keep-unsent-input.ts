import { usePathname } from 'next/navigation'
import { useEffect, useLayoutEffect, useState } from 'react'
import {
  type FormControl,
  formControlsOf,
  holdsUserInput,
  isCheckable,
  isFormControl,
  keepsOwnDraft,
  valueOfControl,
} from '#components/ui/form-controls.ts'

const textTypes = ['text', 'email', 'url', 'textarea']

/**
 * Puts unsent input back into a form when its page returns. A browser does that for a document, but the router renders its
 * pages anew. The input is only in memory, so signing out, which loads a new document, forgets it.
 *
 * Most forms get only the texts of their empty fields back. One with `data-keeps-all-input` gets everything. Don't give that
 * to a form that shows saved settings, where an unsaved change would look saved.
 */
export function useKeepUnsentInput(): void {
  const shownPath = usePathname()
  const [values] = useState(() => new Map<string, string>())

  useEffect(() => {
    function remember({ target }: Event): void {
      if (!isKept(target)) return

      for (const control of changedWith(target)) values.set(keyOf(shownPath, control), valueOfControl(control))
    }

    function forget({ target }: Event): void {
      if (target instanceof HTMLFormElement)
        for (const control of keptControlsOf(target)) values.delete(keyOf(shownPath, control))
    }

    const stop = new AbortController()
    addEventListener('input', remember, stop)
    addEventListener('submit', forget, { capture: true, signal: stop.signal })
    return () => stop.abort()
  }, [shownPath, values])

  useLayoutEffect(() => {
    for (const control of [...document.forms].flatMap(keptControlsOf)) {
      const value = values.get(keyOf(shownPath, control))
      if (value !== undefined) restore(control, value)
    }
  }, [shownPath, values])
}

function restore(control: FormControl, value: string): void {
  if (value === valueOfControl(control)) return
  // A filled field may have a newer value.
  if (control.value && !keepsAllInput(control.form)) return

  if (isCheckable(control)) control.checked = value === 'true'
  else if (control instanceof HTMLSelectElement) restoreOption(control, value)
  else control.value = value

  // Otherwise the form would send a change that no one sees.
  control.closest('details')?.setAttribute('open', '')
}

const keepsAllInput = (form: HTMLFormElement | null): boolean => form?.hasAttribute('data-keeps-all-input') === true

/** The page may no longer offer that option. */
function restoreOption(select: HTMLSelectElement, value: string): void {
  if ([...select.options].some((option) => option.value === value)) select.value = value
}

/** Choosing a radio button clears the others of its name, which send no event. */
function changedWith(control: FormControl): FormControl[] {
  if (control.type !== 'radio' || !control.form) return [control]

  return keptControlsOf(control.form).filter(({ name }) => name === control.name)
}

const keyOf = (path: string, { id, name }: FormControl): string => JSON.stringify([path, id, name])

const keptControlsOf = (form: HTMLFormElement): FormControl[] => formControlsOf(form).filter(isKept)

/** Leaves out forms that store their own drafts: those with `UnsavedDraft`, and the board's, which have no `action`. */
function isKept(control: EventTarget | null): control is FormControl {
  if (!isFormControl(control)) return false

  const { form, id, type } = control
  if (id === '' || !form?.hasAttribute('action') || keepsOwnDraft(form)) return false

  return textTypes.includes(type) || (keepsAllInput(form) && holdsUserInput(control))
}
