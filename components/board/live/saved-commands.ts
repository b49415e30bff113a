import type { CommandOutbox } from './command-outbox.ts'
import type { Lifetime } from './lifetime.ts'
import type { BoardStore } from './store.ts'

export type SavedCommandTracker = ReturnType<typeof createSavedCommandTracker>

type Options = {
  store: BoardStore
  outbox: CommandOutbox
  lifetime: Lifetime
  /** Opens a new stream, which starts with a snapshot. */
  reconnect(): void
  refetchBoard(): void
}

const settleDelayMs = 60

/** Drops each saved command from the outbox once the server's view has it, whether its answer or its patch came first. */
export function createSavedCommandTracker({ store, outbox, lifetime, reconnect, refetchBoard }: Options) {
  /** The latest version for which the viewer's own state has had time to arrive too. */
  let settledVersion = store.server().view.version

  function settle(version: number): void {
    settledVersion = Math.max(settledVersion, version)
    outbox.dropConfirmed(version)
  }

  return {
    /** Call it when both the view and the viewer's own state have this version. */
    settle,
    /** Call it after frames. It waits a little, since the viewer's own state (the `me` frame) may still be coming. */
    settleSoon(): void {
      const { version } = store.server().view
      if (outbox.list().length > 0) lifetime.runLater(() => settle(version), settleDelayMs)
      else settle(version)
    },
    /**
     * Makes sure that a saved command shows up even if the stream won't deliver it: reconnects if this client has just
     * joined, and fetches the board if the stream is down.
     */
    syncAfterSave(version: number): void {
      const { view, me } = store.server()
      if (!me) reconnect()
      // The patch came first. If it has not settled yet, the timer from `settleSoon` drops the command.
      else if (view.version >= version) outbox.dropConfirmed(settledVersion)
      else if (store.get().connectionState !== 'live') refetchBoard()
    },
  }
}
