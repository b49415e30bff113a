import type { Id } from '#lib/board/model/state'
import { hasBackgroundAlerts } from './alerts.ts'

/** How long a hidden tab keeps its stream: long enough to look something up in another tab. */
const hiddenTabTimeoutMs = 60_000

/** `onVisible` runs when the tab becomes visible, and `onSleep` when a hidden tab should close its stream. */
export type TabVisibilityCallbacks = { onVisible(): void; onSleep(): void }

/** A message between tabs: a board or its projector view (`wall`) became visible (`front` is true) or hidden. */
type TabMessage = { boardId: Id; wall: boolean; front: boolean }

/**
 * Decides when a hidden tab closes its event stream, since over HTTP/1.1 all tabs share six connections to a site. The
 * stream closes after a minute, or at once when another board becomes visible. A background tab starts without one.
 * A hidden tab stays connected in two cases:
 * - Sound or notifications are on, and no other tab shows the same board.
 * - Another tab shows this board's projector view. Only the hidden tab's stream then counts the user as present.
 */
export function watchTabVisibility(boardId: Id, { onVisible, onSleep }: TabVisibilityCallbacks, wall = false) {
  let timer: ReturnType<typeof setTimeout> | undefined
  let tabs: BroadcastChannel | null = null

  const isHidden = (): boolean => document.visibilityState === 'hidden'

  function sleep(): void {
    clearTimeout(timer)
    onSleep()
  }

  function sleepLater(): void {
    clearTimeout(timer)
    timer = setTimeout(() => {
      if (!hasBackgroundAlerts()) onSleep()
    }, hiddenTabTimeoutMs)
  }

  const broadcast = (front: boolean): void => tabs?.postMessage({ boardId, wall, front } satisfies TabMessage)

  function onVisibilityChange(): void {
    const hidden = isHidden()
    broadcast(!hidden)
    if (hidden) sleepLater()
    else {
      clearTimeout(timer)
      onVisible()
    }
  }

  /** Reacts only to a restore from the back/forward cache. A freshly loaded page has just connected anyway. */
  const onPageShow = ({ persisted }: PageTransitionEvent): void => (persisted ? onVisibilityChange() : undefined)
  const onPageHide = (): void => broadcast(false)

  function onTabMessage({ data: other }: MessageEvent<TabMessage>): void {
    if (!isHidden()) return
    const same = other.boardId === boardId
    const behindOwnWall = same && other.wall && !wall
    if (behindOwnWall && other.front) clearTimeout(timer)
    else if (behindOwnWall) sleepLater()
    else if (other.front && ((same && other.wall === wall) || !hasBackgroundAlerts())) sleep()
  }

  return {
    start(): () => void {
      tabs = openCrossTabChannel()
      tabs?.addEventListener('message', onTabMessage)
      if (!isHidden()) broadcast(true)
      else if (!hasBackgroundAlerts()) sleep()
      document.addEventListener('visibilitychange', onVisibilityChange)
      window.addEventListener('pageshow', onPageShow)
      window.addEventListener('pagehide', onPageHide)
      return () => {
        clearTimeout(timer)
        window.removeEventListener('pagehide', onPageHide)
        tabs?.close()
        document.removeEventListener('visibilitychange', onVisibilityChange)
        window.removeEventListener('pageshow', onPageShow)
      }
    },
  }
}

/** Opens the channel between tabs. Null if the browser lacks BroadcastChannel or blocks site data. */
function openCrossTabChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel('quorum tabs')
  } catch {
    return null
  }
}
