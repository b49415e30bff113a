import { isTextCommand } from '#components/board/texts/text-commands.ts'
import { isInOpenField } from '#components/board/texts/text-homes.ts'
import { createTextKeeper } from '#components/board/texts/text-keeper.ts'
import { refusalOfSentCommand } from '#components/board/voting/uncounted-vote.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import { t } from '#lib/translation/t'
import { createBoardAutoJoiner } from './auto-join.ts'
import type { BoardServer } from './board-api-client.ts'
import { createBoardFetcher } from './board-fetcher.ts'
import { isMembersOnlyRefusal } from './board-http-requests.ts'
import { createBoardStream } from './board-stream.ts'
import { createDisconnectionTracker } from './changes-while-away.ts'
import {
  type CommandOutbox,
  createCommandOutbox,
  type PendingCommand,
  type Refusal,
  type SendResult,
} from './command-outbox.ts'
import { createCommandStorage } from './command-storage.ts'
import { createLastSeenBoardStore } from './last-seen-board.ts'
import type { Lifetime } from './lifetime.ts'
import { createSavedCommandTracker } from './saved-commands.ts'
import type { BoardClock } from './server-clock.ts'
import { type BoardStore, viewerIdsOf } from './store.ts'
import { waitForPaint } from './wait-for-paint.ts'
import { watchWakeAndNetwork } from './wake-and-network.ts'

type Options = {
  boardId: Id
  publicly: true | undefined
  /** The server's time when it rendered the page. */
  pageTime: number
  server: BoardServer
  store: BoardStore
  clock: BoardClock
  lifetime: Lifetime
}

/** Puts together the parts that keep a store in step with the server: the outbox, the stream and requests for the board. */
export function createBoardSync({ boardId, publicly, pageTime, server, store, clock, lifetime }: Options) {
  // The parts call each other, so these functions use parts that are created further down.
  const reconnect = (): void => connection.restart(true)
  const refetchBoard = (): Promise<boolean> => fetcher.refetchBoard()

  const viewerIds = (): Id[] => viewerIdsOf(store.server().me, store.get().viewer)
  const authors = () => viewerIds().map((id) => ({ id, isSignedIn: store.get().viewer.member !== null }))
  const autoJoiner = createBoardAutoJoiner(server, store, reconnect, clock.now)
  const texts = createTextKeeper(store, server.practice ? null : boardId, (own) => outbox.followTexts(own))

  /** A text's id stands for one wording. If the server knows the id, it has the text, though another command brought it. */
  async function send(command: BoardCommand): Promise<SendResult> {
    const answer = await server.send(command)
    const isKnownText = isTextCommand(command) && answer.kind === 'refused' && answer.refusal.code === 'id-reused'
    return isKnownText ? { kind: 'saved', version: store.server().view.version } : answer
  }

  function handleSaved(version: number, command: BoardCommand): void {
    if (isTextCommand(command)) texts.forget(command.id)
    savedCommands.syncAfterSave(version)
  }

  function handleRefusal({ place, command }: PendingCommand, answer: Refusal): void {
    const refusal = refusalOfSentCommand(command, autoJoiner.handleRefusal(answer))
    if (isTextCommand(command)) returnText(command, refusal)
    else store.refuse(place, refusal, command)

    // Doesn't lead to the sign-in, since the command's text comes back on this page.
    if (isMembersOnlyRefusal(answer)) connection.lockOut()
  }

  function returnText(command: BoardCommand, refusal: Refusal): void {
    texts.markRefused(command.id, refusal)

    const text = store.get().texts.find((other) => other.command.id === command.id)
    if (text?.field && isInOpenField(store.get(), text)) store.refuse(text.field, refusal, command)
    else if (text) store.announce(`${t('Not saved')}: ${refusal.message}`)
  }

  const outbox: CommandOutbox = createCommandOutbox({
    waitForPaint,
    send,
    onChange: store.setPending,
    onRefused: handleRefusal,
    onSaved: handleSaved,
    storage: server.practice ? null : createCommandStorage(boardId, authors),
  })

  const savedCommands = createSavedCommandTracker({ store, outbox, lifetime, reconnect, refetchBoard })
  const fetcher = createBoardFetcher(server, store, savedCommands.settle)

  const gap = createDisconnectionTracker(store.setMissed)
  const lastSeenStore = createLastSeenBoardStore(gap, {
    boardId,
    who: () => viewerIds()[0],
    view: () => store.server().view,
  })

  const stream = createBoardStream({
    server,
    store,
    clock,
    lifetime,
    pageTime,
    outbox,
    autoJoiner,
    gap,
    savedCommands,
    reconnect,
  })
  const { connection, frames } = stream
  const wakeAndNetwork = watchWakeAndNetwork({ boardId, publicly, store, clock, outbox, autoJoiner, connection })

  /** Connects, and sends commands left unsent by an earlier page load. Returns a function that stops everything. */
  function start(): () => void {
    lifetime.start()
    store.setPending(outbox.list(), false)
    const stopKeepingTexts = texts.start()
    frames.flushLeftovers()
    // A practice board restarts on each page load, so there is no last-seen state to remember.
    const stopTrackingSeen = server.practice ? undefined : lastSeenStore.start()

    void clock.measure()
    connection.start()
    outbox.start()

    const stopWatchingWakeAndNetwork = wakeAndNetwork.start()
    const stopWatchingPresses = frames.watchPresses()

    return () => {
      lifetime.stop()
      stopWatchingWakeAndNetwork()
      stopWatchingPresses()
      stopTrackingSeen?.()
      stopKeepingTexts()
      connection.stop()
      outbox.stop()
    }
  }

  return {
    outbox,
    texts,
    autoJoiner,
    reconnect,
    refetchBoard,
    refreshPresence: fetcher.refreshPresence,
    hasReachedServer: (): boolean => stream.hasReceivedFrame() || fetcher.hasFetched(),
    start,
  }
}
