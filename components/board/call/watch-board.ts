import type { AlertMoment } from '#components/board/live/alerts.ts'
import type { BoardLive } from '#components/board/live/live-board.ts'
import { dueAlertsOf, endedAlertKeysOf, promptOf, shareableTitleOf, tabStatusTextOf, timerOf } from './due-alerts.ts'
import { faviconOf } from './tab-status.ts'

type Outputs = { alert(moment: AlertMoment, about: string): void; show(text: string, favicon: string | null): void }

/** Each tick is delayed by this much, because a timeout that fires early would show the same second twice. */
const tickDelayMs = 8

/**
 * Keeps the tab's title and favicon up to date, and gives one alert for each occasion. It checks on each change of the
 * board and each heartbeat from the server, because hidden tabs run timers late. Returns a function that stops it.
 * @param alertsAtOnce - whether occasions that are already due at the start cause an alert
 */
export function watchBoardForAlerts(
  { store, clock }: Pick<BoardLive, 'store' | 'clock'>,
  { alert, show }: Outputs,
  alertsAtOnce: boolean,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  // Keys stay here while they aren't due, because a pause, an undo or a corrected clock can make them due again.
  const alerted = new Set(alertsAtOnce ? [] : dueAlertsOf(store.get(), clock.now()).map(({ key }) => key))

  function check(): void {
    const state = store.get()
    const now = clock.now()
    const due = dueAlertsOf(state, now)
    const latest = due.findLast(({ key }) => !alerted.has(key))
    for (const { key } of due) alerted.add(key)
    for (const key of endedAlertKeysOf(state)) alerted.delete(key)
    // A tab that has closed its stream has an outdated board, and another tab may be giving the alerts.
    if (state.connectionState === 'asleep') {
      show('', null)
      return
    }
    if (latest) alert(latest.moment, shareableTitleOf(state))

    const { seconds = null, endsAt = null } = timerOf(state, now) ?? {}
    show(tabStatusTextOf(state, now), faviconOf(promptOf(state), seconds))
    clearTimeout(timer)
    if (seconds && endsAt !== null) timer = setTimeout(check, ((endsAt - now) % 1000) + tickDelayMs)
  }

  const unsubscribers = [store.subscribe(check), clock.subscribe(check)]
  check()
  return () => {
    for (const unsubscribe of unsubscribers) unsubscribe()
    clearTimeout(timer)
    show('', null)
  }
}
