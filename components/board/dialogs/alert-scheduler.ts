import { type AlertPoint, upcomingAlerts } from '#components/board/live/alerts.ts'
import type { BoardClock } from '#components/board/live/server-clock.ts'
import type { Id, Instant } from '#lib/board/model/state'

/** The topic or phase timer for which alerts are scheduled. `endsAt` is null while the timer is paused. */
export type WatchedTimer = { id: Id; endsAt: Instant | null; lengthMs: number }

/** The "one minute left" alert is skipped if its timeout fires at least this many ms late. */
const maxAlertDelayMs = 10_000

/**
 * Schedules a timer's "one minute left" and "time's up" alerts. Both timeouts are set up front: in a hidden tab,
 * browsers run timeouts that were set by other timeouts only once a minute.
 */
export function createAlertScheduler(
  clock: Pick<BoardClock, 'now' | 'subscribe'>,
  onAlert: (moment: AlertPoint) => void,
) {
  let time: WatchedTimer = { id: '', endsAt: null, lengthMs: 0 }
  let over = false
  let timers: ReturnType<typeof setTimeout>[] = []

  function schedule(): void {
    for (const timer of timers) clearTimeout(timer)
    const { endsAt } = time
    if (endsAt === null) {
      over = false
      timers = []
      return
    }
    const was = over
    over = endsAt <= clock.now()
    // Alert now if the timer was ended early, or ran out while the device was asleep.
    if (over && !was) onAlert('zero')
    timers = upcomingAlerts({ ...time, endsAt }, clock.now()).map(({ moment, at }) =>
      setTimeout(fireAlert, at - clock.now(), moment, at),
    )
  }

  function fireAlert(moment: AlertPoint, at: Instant): void {
    if (moment === 'zero') {
      over = true
      onAlert('zero')
    } else if (clock.now() - at < maxAlertDelayMs) onAlert('minute')
  }

  const unsubscribe = clock.subscribe(schedule)
  return {
    /** Sets the timer to watch. A new timer that has already run out causes no alert. */
    watch(next: WatchedTimer): void {
      if (next.id !== time.id) over = next.endsAt !== null && next.endsAt <= clock.now()
      time = next
      schedule()
    },
    stop(): void {
      unsubscribe()
      for (const timer of timers) clearTimeout(timer)
    },
  }
}
