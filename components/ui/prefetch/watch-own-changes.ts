import type { PrefetchedPages } from './prefetched-pages.ts'
import { wrapFetch } from './wrap-fetch.ts'

/** `request` is given if this tab has just sent it. */
export type OnChange = (request?: Promise<unknown>) => void

/**
 * Calls `onChange` when this browser sends a change, in any tab, and when that request ends, so that no feature has to
 * report its changes. The router may use `pages` until a change discards them. Returns a function that stops watching.
 */
export function watchOwnChanges(onChange: OnChange, pages?: PrefetchedPages): () => void {
  let isWatching = true
  const otherTabs = openChannel()
  otherTabs?.addEventListener('message', () => noteChange())

  function noteChange(request?: Promise<unknown>): void {
    pages?.discardAll()
    onChange(request)
  }

  function report(request?: Promise<unknown>): void {
    if (!isWatching) return

    noteChange(request)
    otherTabs?.postMessage(null)
  }

  // For forms that the browser sends itself.
  function reportPostedForm({ target }: SubmitEvent): void {
    if (target instanceof HTMLFormElement && target.getAttribute('method')?.toUpperCase() === 'POST') report()
  }

  const unwrapFetch = wrapFetch(report, pages)
  window.addEventListener('submit', reportPostedForm, true)

  return () => {
    isWatching = false
    unwrapFetch()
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
