import { isTabHidden } from './tab-visibility.ts'

/** In case the tab is hidden before it paints. */
const longestWaitMs = 100

/** Resolves after the next paint, or as soon as `stop` is aborted. */
export function waitForPaint(stop: AbortSignal): Promise<void> {
  // Don't wait in a hidden tab, where the timeout could take a second. Such a tab sends the pop-out window's commands.
  if (isTabHidden()) return Promise.resolve()

  return new Promise((resolve) => {
    let isOver = false
    let timer = setTimeout(finish, longestWaitMs)

    function finish(): void {
      isOver = true
      clearTimeout(timer)
      stop.removeEventListener('abort', finish)
      resolve()
    }

    stop.addEventListener('abort', finish)
    requestAnimationFrame(() => {
      if (isOver) return
      clearTimeout(timer)
      timer = setTimeout(finish)
    })
  })
}
