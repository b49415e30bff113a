import type { BoardEvent } from '#domains/board/model/board-events'
import { refuse } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import {
  type Board,
  findTopic,
  type Id,
  type Instant,
  type Phase,
  type Round,
  type Timebox,
  timeboxSeconds,
} from '#domains/board/model/state'
import { type RunningTopic, runningTopicsOf, tableFieldOf } from '#domains/board/model/tables'
import { isUntouched, parksUntouchedTopic, progressOfBoard } from '#domains/board/rules/going-back'
import { headCountOf, OVERRULE_MS, thumbVoteOutcomeOf } from '#domains/board/rules/thumb-vote'
import type { TimeboxCommand } from '#domains/board/rules/timebox'
import { ok, type Result } from '#lib/result'
import { withUndoableLogEntry } from './moderator-log.ts'
import type { SystemCommand } from './people.ts'

/**
 * Turns `next-topic` into `finish-topic` if its topic can't be started anymore, as when another table was faster. The
 * sender still wants the running topic to end, but hasn't chosen any other topic to follow it.
 */
export function withoutUnavailableNextTopic(board: Board, command: BoardCommand): BoardCommand {
  if (command.type !== 'next-topic') return command

  const { topicId, ...rest } = command
  const topic = findTopic(board, topicId)
  const isAvailable = topic?.status === 'open' && !topic.hidden
  return isAvailable ? command : { ...rest, type: 'finish-topic' }
}

/** The events for a timebox command that has passed all checks, or none if its timebox is no longer running. */
export function decideTimebox(board: Board, command: TimeboxCommand, participantId: Id, at: Instant): BoardEvent[] {
  const current = runningTopicsOf(board).find(({ timebox }) => timebox.id === command.timeboxId)
  return current
    ? withTableNumber(board, current, eventsOfTimeboxCommand(board, current, command, participantId, at))
    : []
}

const withTableNumber = (board: Board, { table }: RunningTopic, events: BoardEvent[]): BoardEvent[] =>
  events.map((event) => ({ ...event, ...tableFieldOf(board, table) }))

function eventsOfTimeboxCommand(
  board: Board,
  current: RunningTopic,
  command: TimeboxCommand,
  participantId: Id,
  at: Instant,
): BoardEvent[] {
  const { timebox, roundId } = current
  const left = timebox.leftMs ?? (timebox.endsAt ?? at) - at
  switch (command.type) {
    case 'pause-timebox':
      return [{ type: 'timebox-paused', leftMs: left, at }]
    case 'resume-timebox':
      return [{ type: 'timebox-resumed', endsAt: at + left, at }]
    case 'extend-timebox':
      return [{ type: 'timebox-extended', byMs: command.seconds * 1000, at }]
    case 'end-timebox': {
      // Sets the time left to 0. The timer then opens the thumb vote, as at the end of any timebox.
      const resumed: BoardEvent[] = timebox.endsAt === null ? [{ type: 'timebox-resumed', endsAt: at + left, at }] : []
      return [...resumed, { type: 'timebox-extended', byMs: -left, at }]
    }
    case 'continue-topic':
      return startNextTimebox(board, current, command.id, at)
    case 'finish-topic':
      return endTopics(board, [current], command, at)
    case 'next-topic':
      return [...endTopics(board, [current], command, at), topicStartedEventOf(board, command, current.table, at)]
    case 'hold-outcome':
      return roundId ? [{ type: 'outcome-held', roundId, at }] : []
    case 'thumb':
      return roundId ? [{ type: 'thumb-raised', roundId, participantId, value: command.value, at }] : []
    default:
      return command satisfies never
  }
}

type TimerCommand = Extract<SystemCommand, { type: 'time-up' | 'round-up' | 'outcome-due' }>

/**
 * Decides the commands that timers send: the thumb vote opens when a timebox ends, closes when its own time is up, and
 * its outcome takes effect some seconds later. Several processes may send the same command, so each is idempotent. A
 * command is refused if it comes early or would override a moderator's decision.
 */
export function decideTimerCommand(board: Board, command: TimerCommand, at: Instant): Result<BoardEvent[]> {
  // A thumb vote has the same id as the timebox that it follows.
  const timeboxId = command.type === 'time-up' ? command.timeboxId : command.roundId
  const current = runningTopicsOf(board).find(({ timebox }) => timebox.id === timeboxId)
  if (!current) return refuse('timebox-gone')
  const round = current.roundId ? board.rounds.get(current.roundId) : undefined
  switch (command.type) {
    case 'time-up': {
      if (current.timebox.endsAt !== command.endsAt || current.roundId) return refuse('timebox-gone')
      if (at < command.endsAt) return refuse('not-time-yet')
      const { timeboxId: roundId, countedIds } = command
      const { romanVoteSeconds, realThumbs } = board.settings
      const endsAt = romanVoteSeconds > 0 && !realThumbs ? at + romanVoteSeconds * 1000 : null
      const { topicId, table } = current
      const counted = { countedIds, headCount: countedIds.length }
      return ok([{ type: 'round-opened', roundId, topicId, ...counted, endsAt, ...tableFieldOf(board, table), at }])
    }
    case 'round-up':
      if (round?.id !== command.roundId || round.endsAt !== command.endsAt) return refuse('timebox-gone')
      if (round.closedAt !== null) return refuse('timebox-gone')
      if (at < command.endsAt) return refuse('not-time-yet')
      return ok([thumbVoteClosedEventOf(board, current, round, at)])
    case 'outcome-due':
      if (round?.id !== command.roundId || round.actsAt !== command.actsAt) return refuse('timebox-gone')
      if (at < command.actsAt) return refuse('not-time-yet')
      return ok(eventsOfThumbVoteOutcome(board, current, round, command.id, at))
  }
}

function thumbVoteClosedEventOf(board: Board, { timebox, table }: RunningTopic, round: Round, at: Instant): BoardEvent {
  const headCount = headCountOf(board, round)
  const outcome = thumbVoteOutcomeOf({ ...round, headCount }, timebox.number >= board.settings.ladder.length)
  const actsAt = outcome === 'undecided' ? null : at + OVERRULE_MS
  return {
    type: 'round-closed',
    roundId: round.id,
    outcome,
    actsAt,
    ...tableFieldOf(board, table),
    at,
  }
}

function eventsOfThumbVoteOutcome(
  board: Board,
  current: RunningTopic,
  round: Round,
  id: Id,
  at: Instant,
): BoardEvent[] {
  const continues = round.outcome === 'continue'
  const events = continues ? startNextTimebox(board, current, id, at) : finishTopics(board, [current], at)
  const kind = continues ? 'vote-continued' : 'vote-moved-on'
  return withUndoableLogEntry(
    board,
    { id, kind, by: null, target: current.topicId, ...tableFieldOf(board, current.table) },
    withTableNumber(board, current, events),
    at,
  )
}

function startNextTimebox(board: Board, { topicId, timebox }: RunningTopic, id: Id, at: Instant): BoardEvent[] {
  const number = timebox.number + 1
  const next = newTimebox(id, number, timeboxSeconds(board.settings.ladder, number), at)
  return [{ type: 'topic-continued', topicId, timebox: next, at }]
}

/** The topic's first timebox gets the id of the command. */
export function topicStartedEventOf(
  board: Board,
  { id, topicId }: { id: Id; topicId: Id },
  table: number,
  at: Instant,
): BoardEvent {
  const timebox = newTimebox(id, 1, timeboxSeconds(board.settings.ladder, 1), at)
  return { type: 'topic-started', topicId, timebox, ...tableFieldOf(board, table), at }
}

/** What a command says about the topics that it ends. `phase` is the one that it switches to. */
export type EndingOptions = { keepUntouched?: boolean; parkTopicIds?: readonly Id[]; phase?: Phase }

/** Finishes running topics, except those that the command keeps for later. */
export function endTopics(
  board: Board,
  running: readonly RunningTopic[],
  options: EndingOptions,
  at: Instant,
): BoardEvent[] {
  const kept = running.flatMap(({ topicId }) => {
    const type = eventInsteadOfFinishing(board, topicId, options, at)
    return type ? { type, topicId, at } : []
  })
  const finished = running.filter(({ topicId }) => !kept.some((event) => event.topicId === topicId))

  return [...kept, ...finishTopics(board, finished, at)]
}

/** Null if the topic is to be finished. */
function eventInsteadOfFinishing(
  board: Board,
  topicId: Id,
  { keepUntouched, parkTopicIds, phase }: EndingOptions,
  at: Instant,
): 'topic-parked' | 'start-taken-back' | null {
  if (parkTopicIds?.includes(topicId)) return 'topic-parked'
  if (!keepUntouched) return null

  const progress = progressOfBoard(board)
  if (!isUntouched(progress, topicId, at)) return null
  if (phase === 'collecting' || phase === 'voting') return 'start-taken-back'
  return parksUntouchedTopic(progress, at) ? 'topic-parked' : null
}

function finishTopics(board: Board, running: readonly RunningTopic[], at: Instant): BoardEvent[] {
  let last = 0
  for (const topic of board.topics.values()) last = Math.max(last, topic.discussedOrder ?? 0)
  return running.map(({ topicId, table }, index) => ({
    type: 'topic-finished',
    topicId,
    discussedOrder: last + index + 1,
    ...tableFieldOf(board, table),
    at,
  }))
}

/** Creates a running timebox that starts at `at`. `number` is 1 for a topic's first timebox. */
function newTimebox(id: Id, number: number, seconds: number, at: Instant): Timebox {
  return { id, number, lengthMs: seconds * 1000, endsAt: at + seconds * 1000, leftMs: null }
}
