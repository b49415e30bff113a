/** Sets a field's value and fires `input`, so that the form's drafts and autosave notice the change. */
export function setFieldValue(field: HTMLTextAreaElement | HTMLInputElement, value: string): void {
  field.value = value
  field.dispatchEvent(new Event('input', { bubbles: true }))
}

/** Calls `listener` when a field changes, including when its form is reset. Returns a function that stops watching. */
export function watchField(field: HTMLTextAreaElement | HTMLInputElement, listener: () => void): () => void {
  const stop = new AbortController()
  field.addEventListener('input', listener, stop)
  // The `reset` event fires before the values are reset, so call the listener afterward.
  field.form?.addEventListener('reset', () => setTimeout(() => stop.signal.aborted || listener()), stop)
  return () => stop.abort()
}
