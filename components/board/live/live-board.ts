import type { Id } from '#domains/board/model/state'
import { newId } from '#lib/ids'
import { type BoardServer, createBoardApiClient } from './board-api-client.ts'
import { createBoardSync } from './board-sync.ts'
import type { Outcome } from './command-outbox.ts'
import { createCommandRunner } from './command-runner.ts'
import { createJoinRequest } from './join-request.ts'
import { createLifetime } from './lifetime.ts'
import { createManualJoiner } from './manual-join.ts'
import { createServerClock } from './server-clock.ts'
import { createBoardStore, type Snapshot, type Viewer } from './store.ts'

export type { CommandDraft } from './command-runner.ts'

/** What the server rendered: the board, the time, and the viewer. */
export type InitialBoardState = Snapshot & {
  boardId: Id
  now: number
  present: number
  viewer: Viewer
  /** If true, the board shows the public view even if someone is signed in. */
  publicly?: true
  /** The participants who had the board open. */
  here?: readonly Id[]
}

export type BoardLive = ReturnType<typeof createBoardLive>

/** Creates the browser's side of a live board: store, event stream and command outbox. Nothing runs until `start`. */
export function createBoardLive(
  { boardId, now, present, inRoom, viewer, view, me, meeting, publicly, here }: InitialBoardState,
  server: BoardServer = createBoardApiClient(boardId, publicly === true),
  fixedTable?: number,
) {
  const lifetime = createLifetime()

  // A measurement is several requests, and ends with the first that fails.
  const askTime = () => (lifetime.hasStopped() ? Promise.reject(new Error('stopped')) : server.time())
  const clock = createServerClock(askTime, Date.now, now)
  const store = createBoardStore({ view, me, present, inRoom, meeting }, viewer, clock.now, fixedTable)

  const sync = createBoardSync({ boardId, publicly, pageTime: now, server, store, clock, lifetime })
  const { outbox, texts, autoJoiner, reconnect, refetchBoard, hasReachedServer } = sync
  const joinRequest = createJoinRequest(store)
  const manualJoiner = createManualJoiner({
    server,
    store,
    autoJoiner,
    joinRequest,
    reconnect,
    refetchBoard,
    hasReachedServer,
  })
  const runner = createCommandRunner({ store, clock, outbox, texts, autoJoiner, manualJoiner, joinRequest })

  async function mergeGuest(name: string): Promise<Outcome> {
    const { me } = store.server()
    const outcome = await server.join({ id: newId(), name, keepName: true, merge: true })
    if (outcome.ok && me) texts.handOver(me.id)
    return outcome
  }

  return {
    boardId,
    store,
    clock,
    /** True on a practice board, where nothing is saved. */
    practice: server.practice,
    /** The server's time when it rendered the page. */
    pageTime: now,
    /** The participants who didn't have the board open then. The stream only counts who is here. */
    awayAtPageTime: new Set(view.people.map(({ id }) => id).filter((id) => here && !here.includes(id))),
    run: runner.run,
    wouldAccept: runner.wouldAccept,
    texts,
    sendText: runner.sendText,
    refreshPresence: sync.refreshPresence,
    joinOnTyping: (): void => void manualJoiner.joinOnTyping(),
    join: manualJoiner.join,
    adoptSignIn: manualJoiner.adoptSignIn,
    /** Stops asking the viewer to join. The waiting command is dropped, unless they have joined. */
    endJoinPrompt: (): void => joinRequest.end(store.get().me !== null),
    /** Makes this browser's guest one participant with its seat or its member. */
    mergeGuest,
    start: sync.start,
  }
}
