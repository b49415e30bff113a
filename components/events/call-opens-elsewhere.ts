/** A tab that opens in the background gives this page no sign. */
const backgroundTabWaitMs = 3_000

/**
 * Whether the call that a press just opened is in another tab or app, so that this page may go on to the board. A browser
 * without tabs, such as a mail app's, loads the call in this window, and going to the board would cancel that. Call it in
 * the handler of the press.
 */
export function callOpensElsewhere(): Promise<boolean> {
  return new Promise((resolve) => {
    const listeners = new AbortController()
    const { signal } = listeners
    const timer = setTimeout(() => answer(true), backgroundTabWaitMs)

    function answer(isElsewhere: boolean): void {
      clearTimeout(timer)
      listeners.abort()
      resolve(isElsewhere)
    }

    window.addEventListener('blur', () => answer(true), { signal })
    document.addEventListener('visibilitychange', () => answer(true), { signal })
    window.addEventListener('beforeunload', () => answer(false), { signal })
    // Safari on phones has no `beforeunload`.
    window.addEventListener('pagehide', () => answer(false), { signal })
  })
}
