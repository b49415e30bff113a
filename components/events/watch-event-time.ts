import { pageAnswers } from '#components/ui/refresh-while-online.ts'
import type { EventView } from '#domains/events/view'
import { paths } from '#lib/paths'

/**
 * A published event as its page was rendered. `dueInMs` is how long until its meeting opens or ends: a duration, since
 * the device's clock may be wrong.
 */
export type WatchedEvent = { slug: string; overAt: string; dueInMs: number; live: boolean; isOutsider: boolean }

const checkIntervalMs = 15_000

/**
 * Calls `refresh` once the page is out of date. Closing the board ends an event early, so during the meeting a visible
 * tab also asks the server. An outsider may not ask, and goes by the clock. Returns a function that stops watching.
 */
export function watchEventTime(event: WatchedEvent, refresh: () => void): () => void {
  const { dueInMs, live, isOutsider } = event
  const dueAt = Date.now() + dueInMs
  let checkAt = live && !isOutsider ? Math.min(dueAt, Date.now() + checkIntervalMs) : dueAt
  let stopped = false

  async function check(): Promise<void> {
    const now = Date.now()
    const isDue = now >= dueAt
    if (now < checkAt || (!isDue && document.visibilityState === 'hidden')) return
    checkAt = isDue ? now + checkIntervalMs : Math.min(dueAt, now + checkIntervalMs)

    // Ask even if the time has come: a refresh without a connection would replace the page with the browser's error.
    const answer = await compareWithServer(event)
    if (!stopped && (answer === 'changed' || (answer === 'same' && isDue))) refresh()
  }

  // One long timeout would be late after the device has slept.
  const timer = setInterval(() => void check(), 1_000)
  return () => {
    stopped = true
    clearInterval(timer)
  }
}

async function compareWithServer({
  slug,
  overAt,
  isOutsider,
}: WatchedEvent): Promise<'same' | 'changed' | 'unreachable'> {
  if (isOutsider) return (await pageAnswers()) ? 'same' : 'unreachable'

  try {
    const response = await fetch(paths.api.event(slug), { cache: 'no-store' })
    // An event that moves to another day gets a new slug.
    if (response.status === 404) return 'changed'
    if (!response.ok) return 'unreachable'

    const event: EventView = await response.json()
    return event.overAt === overAt && event.status === 'published' ? 'same' : 'changed'
  } catch {
    return 'unreachable'
  }
}
