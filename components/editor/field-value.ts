/** Sets a field as typing would, so that the form's drafts and autosave hear of it. */
export function typeInto(field: HTMLTextAreaElement | HTMLInputElement, value: string): void {
  field.value = value
  field.dispatchEvent(new Event('input', { bubbles: true }))
}

/** Calls `listener` when a field has changed, also by a reset of its form, as after each answer. Returns how to stop. */
export function watchField(field: HTMLTextAreaElement | HTMLInputElement, listener: () => void): () => void {
  const stop = new AbortController()
  field.addEventListener('input', listener, stop)
  // The event comes before the values are reset.
  field.form?.addEventListener('reset', () => setTimeout(() => stop.signal.aborted || listener()), stop)
  return () => stop.abort()
}
