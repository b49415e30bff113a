import { type RefObject, useEffect, useEffectEvent, useRef } from 'react'
import type { FormValues } from '../desk/form-state.ts'

/** Calls `take` with the data of the form around the returned element, at first and after each change. */
export function useFormData<E extends Element>(typed: FormValues, take: (data: FormData) => void): RefObject<E | null> {
  const inside = useRef<E>(null)
  const read = useEffectEvent((form: HTMLFormElement) => take(new FormData(form)))
  useEffect(() => {
    const form = inside.current?.closest('form')
    if (!form) return
    const onInput = () => read(form)
    // An answer of the server can replace the values without an input event.
    if (typed) onInput()
    form.addEventListener('input', onInput)
    return () => form.removeEventListener('input', onInput)
  }, [typed])
  return inside
}
