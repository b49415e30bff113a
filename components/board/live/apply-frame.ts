import type { Frames } from '#domains/board/live/server-sent-events'
import type { AutoJoiner } from './auto-join.ts'
import type { DisconnectionTracker } from './changes-while-away.ts'
import type { CommandOutbox } from './command-outbox.ts'
import type { FrameName } from './event-stream-connection.ts'
import type { BoardClock } from './server-clock.ts'
import type { BoardStore } from './store.ts'

export type FrameTargets = {
  store: BoardStore
  clock: BoardClock
  outbox: CommandOutbox
  autoJoiner: AutoJoiner
  gap: DisconnectionTracker
  /** Opens a new stream, which starts with a snapshot. */
  reconnect(): void
}

/** Passes one frame of the stream to the parts that it concerns. */
export function applyFrame(targets: FrameTargets, name: FrameName, frame: unknown): void {
  const { store, clock, outbox, autoJoiner, gap, reconnect } = targets

  switch (name) {
    case 'snapshot':
      store.applySnapshot((frame as Frames['snapshot']).view)
      outbox.retryNow()
      break
    case 'patch':
      if (!store.tryApplyPatch(frame as Frames['patch'])) reconnect()
      break
    case 'me':
      autoJoiner.applyMe((frame as Frames['me']).me)
      break
    case 'presence':
      store.setPresence(frame as Frames['presence'])
      // A new stream sends `presence` as the last of its initial messages, so the view is now up to date.
      gap.close(store.atTable())
      break
    case 'pulse':
      // A heartbeat also ends the disconnected period, because a stalled stream that recovers sends no new
      // `presence`.
      gap.close(store.server().view)
      clock.tick()
      store.checkUnderway()
      break
    case 'beat':
      clock.checkDrift((frame as Frames['beat']).now)
      clock.tick()
      store.checkUnderway()
      store.checkResting()
      break
    case 'bye':
      if ((frame as Frames['bye']).reason === 'signed-out') store.signOut()
  }
}
