import { applyEvents, type BoardActor, decide } from '#domains/board/decide/decide'
import type { SystemCommand } from '#domains/board/decide/people'
import type { Frames } from '#domains/board/live/server-sent-events'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board, Id } from '#domains/board/model/state'
import { countedIdsForThumbVote } from '#domains/board/rules/thumb-vote'
import { nextTimer } from '#domains/board/view/next-timer'
import { diffViews } from '#domains/board/view/patch'
import { nextSimulatedCommand, practiceModeratorId, simulatedIds } from '#domains/board/view/practice-board-simulation'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import type { Result } from '#lib/result'
import type { BoardServer } from './board-api-client.ts'
import type { EventStream, FrameName } from './event-stream-connection.ts'
import type { Snapshot } from './store.ts'

/** The range of the random delay between two actions of the simulated participants. */
const simulationDelayMs = { fewest: 250, most: 900 }
const heartbeatMs = 15_000

type FrameListener = Parameters<EventStream['addEventListener']>[1]

/** The kinds of view that a practice board serves: `moderator` for the board's page, and `public` for its wall. */
type Kind = 'moderator' | 'public'

export type PracticeServer = { serverFor(kind: Kind): BoardServer; snapshot(kind: Kind): Snapshot }

/** The wall is in the moderator's browser, where a real one shows private notes too. */
const withPublicNotes = (board: Board): Board => ({ ...board, settings: { ...board.settings, notesHidden: false } })

/**
 * Runs a practice board in the browser, with the same rules as a real one. It serves one event stream at a time.
 * Simulated people act only while a stream is open.
 */
export function createPracticeServer(first: Board): PracticeServer {
  let board = first
  let streamKind: Kind = 'moderator'
  let listeners: Map<FrameName, FrameListener> | null = null
  let timers: ReturnType<typeof setTimeout>[] = []
  let due: ReturnType<typeof setTimeout> | undefined

  function emit<N extends FrameName>(name: N, frame: Frames[N]): void {
    listeners?.get(name)?.({ data: JSON.stringify(frame), lastEventId: `${board.version}.${streamKind}` })
  }

  const snapshot = (kind: Kind) => ({
    view: viewBoard(kind === 'public' ? withPublicNotes(board) : board, kind),
    me: kind === 'moderator' ? privateViewOfParticipant(board, practiceModeratorId, true) : null,
    present: [...board.participants.values()].filter(({ removedAt }) => removedAt === null).length,
  })

  function execute(command: BoardCommand | SystemCommand, by: BoardActor): Result<unknown> {
    const now = Date.now()
    const decided = decide(board, command, by, now)
    if (!decided.ok) return decided
    const before = snapshot(streamKind)
    board = applyEvents(board, decided.value, now)
    const { view, me } = snapshot(streamKind)
    emit('patch', diffViews(before.view, view))
    if (JSON.stringify(me) !== JSON.stringify(before.me)) emit('me', { version: board.version, me })
    scheduleDueCommand()
    return decided
  }

  /** Schedules the next automatic command, such as "time's up". If the timeout fires too early, it is set again. */
  function scheduleDueCommand(): void {
    clearTimeout(due)
    const next = nextTimer(board)
    if (!next || !listeners) return
    due = setTimeout(
      () => {
        const id = newId()
        const { at } = next
        if (next.type === 'time-up') {
          const countedIds = countedIdsForThumbVote(board, next.timeboxId, [...board.participants.keys()])
          execute({ type: 'time-up', id, timeboxId: next.timeboxId, endsAt: at, countedIds }, { system: true })
        } else if (next.type === 'round-up')
          execute({ type: 'round-up', id, roundId: next.roundId, endsAt: at }, { system: true })
        else execute({ type: 'outcome-due', id, roundId: next.roundId, actsAt: at }, { system: true })
        if (nextTimer(board)?.at === at) scheduleDueCommand()
      },
      Math.max(0, next.at - Date.now()),
    )
  }

  function simulateNextAction(): void {
    const id = simulatedIds[Math.floor(Math.random() * simulatedIds.length)] as Id
    const draft = nextSimulatedCommand(board, id, Math.random)
    if (draft) execute({ id: newId(), ...draft } as BoardCommand, { id, moderator: false })
    const { fewest, most } = simulationDelayMs
    timers[0] = setTimeout(simulateNextAction, fewest + Math.random() * (most - fewest))
  }

  function startSimulation(): void {
    const { view, me, present } = snapshot(streamKind)
    emit('beat', { now: Date.now() })
    emit('snapshot', { kind: streamKind, view })
    emit('me', { version: board.version, me })
    emit('presence', { present, away: false })
    timers = [
      setTimeout(simulateNextAction, simulationDelayMs.most),
      setInterval(() => emit('beat', { now: Date.now() }), heartbeatMs),
    ]
    scheduleDueCommand()
  }

  function stopSimulation(): void {
    for (const timer of timers) clearTimeout(timer)
    clearTimeout(due)
    timers = []
    listeners = null
  }

  const serverFor = (kind: Kind): BoardServer => ({
    practice: true,
    send: async (command) => {
      const done = execute(command, { id: practiceModeratorId, moderator: true })
      return done.ok ? { kind: 'saved', version: board.version } : { kind: 'refused', refusal: done.failure }
    },
    join: async () => ({ ok: true }),
    read: async () => {
      const { view, ...rest } = snapshot(kind)
      const here = [...board.participants.keys()]
      return { ...view, ...rest, kind, here, now: Date.now(), checkedIn: false, going: true, joinCode: null }
    },
    time: async () => Date.now(),
    open: () => {
      stopSimulation()
      streamKind = kind
      const streamListeners = new Map<FrameName, FrameListener>()
      listeners = streamListeners
      // Like a real stream, send the first frames asynchronously, after the caller has added its listeners.
      setTimeout(() => listeners === streamListeners && startSimulation())
      return {
        addEventListener: (name, listener) => streamListeners.set(name as FrameName, listener),
        close: () => streamListeners === listeners && stopSimulation(),
      }
    },
  })

  return { serverFor, snapshot }
}
