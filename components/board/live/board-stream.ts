import { viewKind } from '#domains/board/rules/policy'
import { formatStreamPosition } from '#domains/board/view/stream-position'
import { applyFrame, type FrameTargets } from './apply-frame.ts'
import type { BoardServer } from './board-api-client.ts'
import { fetchIsLockedOut } from './board-http-requests.ts'
import { createEventStreamConnection } from './event-stream-connection.ts'
import { createFrameBuffer } from './frame-buffer.ts'
import { leadToSignInUnlessTyping } from './lead-to-sign-in.ts'
import type { Lifetime } from './lifetime.ts'
import type { SavedCommandTracker } from './saved-commands.ts'
import type { BoardStore } from './store.ts'
import { isTabHidden } from './tab-visibility.ts'

type Options = FrameTargets & {
  server: Pick<BoardServer, 'open'>
  lifetime: Lifetime
  savedCommands: SavedCommandTracker
  /** The server's time when it rendered the page. */
  pageTime: number
}

/** Connects the board's event stream to its store, from where the rendered page left off. */
export function createBoardStream(options: Options) {
  const { server, store, outbox, autoJoiner, gap, lifetime, savedCommands, pageTime } = options
  let hasReceivedFrame = false

  const frames = createFrameBuffer(lifetime, (buffered) => {
    store.batch(() => {
      for (const { name, data } of buffered) applyFrame(options, name, JSON.parse(data))
    })

    savedCommands.settleSoon()
    void autoJoiner.join()
  })

  const connection = createEventStreamConnection({
    place: renderedPositionOf(store, pageTime),
    open: (since) => {
      // Canceling an event does not raise the board's version, so a resumed stream could miss such a change. A canceled
      // board therefore always asks for a snapshot.
      const whole = since === null || store.server().view.cancelled
      return server.open(whole ? null : since)
    },
    onFrame: (name, data) => {
      hasReceivedFrame = true
      gap.recordFrame()
      frames.add({ name, data })
    },
    onState: (nextState) => {
      if (nextState !== 'live') gap.open(store.server().view)
      store.setConnectionState(nextState)
    },
    onHttpError: () => void checkAccess(),
    isUrgent: () => !isTabHidden() || store.get().underway,
  })

  /** Asks why a stream was refused. If only a sign-in can help, stops reconnecting and leads there. */
  async function checkAccess(): Promise<void> {
    if (!(await fetchIsLockedOut()) || lifetime.hasStopped()) return

    connection.lockOut()
    if (outbox.list().every(({ state }) => state === 'saved')) leadToSignInUnlessTyping()
  }

  return { connection, frames, hasReceivedFrame: (): boolean => hasReceivedFrame }
}

/**
 * The stream must resume from the version and the kind of view that this page was rendered with, because the server
 * process that rendered the page may be ahead of the one that serves the stream.
 */
function renderedPositionOf(store: BoardStore, pageTime: number): string {
  const { view, me } = store.server()
  const letIn = !view.notesWithheld
  const participant = me && { removedAt: me.removed ? pageTime : null, attended: letIn || me.tookPart === true, letIn }
  const kind = viewKind(view, { moderator: store.get().viewer.moderator, participant, checkedIn: false })

  return formatStreamPosition({ version: view.version, kind })
}
