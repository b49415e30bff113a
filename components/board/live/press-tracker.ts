/** A longer press is a drag or a selection, which the board doesn't wait for. */
const longestPressMs = 700

/**
 * Knows whether a finger or mouse button is down. A browser drops the click if its button moves or is replaced between
 * down and up, so changes from the server wait for the end of a press.
 */
export function createPressTracker() {
  let waiting: (() => void)[] | null = null
  let timer: ReturnType<typeof setTimeout> | undefined

  function endPressIn(ms: number): void {
    clearTimeout(timer)
    timer = setTimeout(() => {
      const due = waiting ?? []
      waiting = null
      for (const work of due) work()
    }, ms)
  }

  function handleDown(): void {
    waiting ??= []
    endPressIn(longestPressMs)
  }

  // On touch screens, the click comes a moment after `pointerup`.
  const handleUp = (): void => endPressIn(50)
  const listeners = Object.entries({ pointerdown: handleDown, pointerup: handleUp, pointercancel: handleUp })

  return {
    afterPress(work: () => void): void {
      if (waiting) waiting.push(work)
      else work()
    },
    /** Returns a function that stops listening, and drops the work that waits. */
    start(): () => void {
      for (const [name, listener] of listeners) window.addEventListener(name, listener)
      return () => {
        clearTimeout(timer)
        waiting = null
        for (const [name, listener] of listeners) window.removeEventListener(name, listener)
      }
    },
  }
}
