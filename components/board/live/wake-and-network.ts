import type { Id } from '#domains/board/model/state'
import type { AutoJoiner } from './auto-join.ts'
import type { CommandOutbox } from './command-outbox.ts'
import type { Connection } from './event-stream-connection.ts'
import type { BoardClock } from './server-clock.ts'
import type { BoardStore } from './store.ts'
import { watchTabVisibility } from './tab-visibility.ts'

type Options = {
  boardId: Id
  publicly: true | undefined
  store: BoardStore
  clock: BoardClock
  outbox: CommandOutbox
  autoJoiner: AutoJoiner
  connection: Connection
}

/** Pauses the stream while the tab sleeps or the browser is offline, and catches up afterwards. */
export function watchWakeAndNetwork({ boardId, publicly, store, clock, outbox, autoJoiner, connection }: Options) {
  function onWake(): void {
    connection.wake()
    void clock.measure()
    outbox.retryNow()
    // Without a stream, the event's time may be outdated. The first message joins then.
    if (store.get().connectionState === 'live') void autoJoiner.join()
  }

  function onOnline(): void {
    // A hidden tab that has closed its stream reconnects only when it becomes visible.
    if (store.get().connectionState !== 'asleep') connection.restart()
    outbox.retryNow()
  }

  const visibility = watchTabVisibility(
    boardId,
    { onWake, onSleep: connection.sleep, isMeetingUnderway: store.checkUnderway },
    publicly,
  )

  return {
    /** Returns a function that stops listening. */
    start(): () => void {
      const stopWatchingVisibility = visibility.start()
      window.addEventListener('online', onOnline)
      window.addEventListener('offline', connection.handleOffline)

      return () => {
        stopWatchingVisibility()
        window.removeEventListener('online', onOnline)
        window.removeEventListener('offline', connection.handleOffline)
      }
    },
  }
}
