import { useLayoutEffect, useState, useSyncExternalStore } from 'react'

const noSubscription = () => () => undefined

/** Hydration resets the textarea `id` to the server's text. This hook puts back what the user had typed by then. */
export function useTextTypedBeforeHydration(id: string): void {
  const isHydrating = useSyncExternalStore(
    noSubscription,
    () => false,
    () => typeof document !== 'undefined',
  )
  const [early] = useState(() => {
    const field = isHydrating ? document.getElementById(id) : null
    return field && field instanceof HTMLTextAreaElement
      ? { field, text: field.value, from: field.selectionStart, to: field.selectionEnd }
      : null
  })
  useLayoutEffect(() => {
    if (!early || early.field.value !== early.field.defaultValue) return
    early.field.value = early.text
    early.field.setSelectionRange(early.from, early.to)
  }, [early])
}
