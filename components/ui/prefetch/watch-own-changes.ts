/** `request` is given if this tab has just sent it. */
export type OnChange = (request?: Promise<unknown>) => void

/**
 * Calls `onChange` when this browser sends a change, in any tab, and when that request ends.
 * It wraps `fetch`, which server actions use too, so that no feature has to report its changes. Returns a function that
 * stops watching.
 */
export function watchOwnChanges(onChange: OnChange): () => void {
  let isWatching = true
  const otherTabs = openChannel()
  otherTabs?.addEventListener('message', () => onChange())

  function report(request?: Promise<unknown>): void {
    if (!isWatching) return

    onChange(request)
    otherTabs?.postMessage(null)
  }

  // For forms that the browser sends itself.
  function reportPostedForm({ target }: SubmitEvent): void {
    if (target instanceof HTMLFormElement && target.getAttribute('method')?.toUpperCase() === 'POST') report()
  }

  const plainFetch = window.fetch
  window.fetch = (input, init) => {
    const method = init?.method ?? (input instanceof Request ? input.method : 'GET')
    if (['GET', 'HEAD'].includes(method.toUpperCase())) return plainFetch(input, init)

    const request = plainFetch(input, init).finally(report)
    report(request)
    return request
  }
  window.addEventListener('submit', reportPostedForm, true)

  return () => {
    isWatching = false
    window.fetch = plainFetch
    window.removeEventListener('submit', reportPostedForm, true)
    otherTabs?.close()
  }
}

/** Null in a browser that refuses it, as Firefox may where site data is blocked. */
function openChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel('own-changes')
  } catch {
    return null
  }
}
