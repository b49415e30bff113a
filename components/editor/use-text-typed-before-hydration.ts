import { useLayoutEffect, useState } from 'react'
import { useBrowserValue } from '#components/ui/use-browser-value.ts'

/** Hydration resets the textarea `id` to the server's text. This hook puts back what the user had typed by then. */
export function useTextTypedBeforeHydration(id: string): void {
  const isHydrating = useBrowserValue(() => false, typeof document !== 'undefined')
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
