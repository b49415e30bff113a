import type { Id } from '#lib/board/model/state'
import { hasBackgroundAlerts } from './signals.ts'

/** How long a hidden tab keeps its stream: long enough to look something up in another tab. */
const hiddenMs = 60_000

/** `onVisible` runs when the tab becomes visible, and `onSleep` when a hidden tab should close its stream. */
export type TabVisibilityCallbacks = { onVisible(): void; onSleep(): void }

/** A message between tabs: this board, or its wall, became visible (`front` is true) or hidden. */
type Told = { boardId: Id; wall: boolean; front: boolean }

/**
 * Decides when a hidden tab closes its stream. Over HTTP/1.1 all tabs of a browser share six connections to a site, so a
 * hidden tab closes its stream after a while, or at once when another board becomes visible. A tab opened in the background
 * opens none. Two kinds of hidden tabs keep their stream: those with sounds or notifications on, unless the same board is
 * visible elsewhere; and the board behind its own wall screen, because the wall screen does not count as present.
 */
export function watchTabVisibility(
  boardId: Id,
  { onVisible: onLook, onSleep: onAway }: TabVisibilityCallbacks,
  wall = false,
) {
  let timer: ReturnType<typeof setTimeout> | undefined
  let tabs: BroadcastChannel | null = null

  const isHidden = (): boolean => document.visibilityState === 'hidden'

  function leave(): void {
    clearTimeout(timer)
    onAway()
  }

  function leaveLater(): void {
    clearTimeout(timer)
    timer = setTimeout(() => {
      if (!hasBackgroundAlerts()) onAway()
    }, hiddenMs)
  }

  const tell = (front: boolean): void => tabs?.postMessage({ boardId, wall, front } satisfies Told)

  function look(): void {
    const hidden = isHidden()
    tell(!hidden)
    if (hidden) leaveLater()
    else {
      clearTimeout(timer)
      onLook()
    }
  }

  /** Reacts only to a restore from the back/forward cache. A freshly loaded page has just connected anyway. */
  const restored = ({ persisted }: PageTransitionEvent): void => (persisted ? look() : undefined)
  const gone = (): void => tell(false)

  function hear({ data: other }: MessageEvent<Told>): void {
    if (!isHidden()) return
    const same = other.boardId === boardId
    const behindOwnWall = same && other.wall && !wall
    if (behindOwnWall && other.front) clearTimeout(timer)
    else if (behindOwnWall) leaveLater()
    else if (other.front && ((same && other.wall === wall) || !hasBackgroundAlerts())) leave()
  }

  return {
    /** Starts watching the tab's visibility. Returns a function that stops watching. */
    start(): () => void {
      tabs = channel()
      tabs?.addEventListener('message', hear)
      if (!isHidden()) tell(true)
      else if (!hasBackgroundAlerts()) leave()
      document.addEventListener('visibilitychange', look)
      window.addEventListener('pageshow', restored)
      window.addEventListener('pagehide', gone)
      return () => {
        clearTimeout(timer)
        window.removeEventListener('pagehide', gone)
        tabs?.close()
        document.removeEventListener('visibilitychange', look)
        window.removeEventListener('pageshow', restored)
      }
    },
  }
}

/** Opens the channel between tabs. Null if the browser lacks BroadcastChannel or blocks site data. */
function channel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel('quorum tabs')
  } catch {
    return null
  }
}
