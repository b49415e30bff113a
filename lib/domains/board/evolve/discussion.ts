import type { BoardEvent } from '#domains/board/model/board-events'
import { withEntry, withFields } from '#domains/board/model/immutable-maps'
import type { Board, Current, Id, Instant, Round, Topic } from '#domains/board/model/state'
import {
  runningTopicsOf,
  tableNumberOf,
  tableStateOf,
  thumbVoteAtTable,
  withTableState,
} from '#domains/board/model/tables'
import { hasEveryoneVoted, headCountOf } from '#domains/board/rules/thumb-vote'
import { minuteMs } from '#lib/time/lengths'

type DiscussionEvent = Extract<
  BoardEvent,
  {
    type:
      | ('round-opened' | 'thumb-raised' | 'round-closed' | 'outcome-held')
      | ('timebox-paused' | 'timebox-resumed' | 'timebox-extended')
      | ('topic-continued' | 'topic-finished')
  }
>

/** Starts the discussion of a topic at a table, and lowers all raised hands at that table. */
export function startTopic(board: Board, event: Extract<BoardEvent, { type: 'topic-started' }>): Board {
  const { topicId, timebox, table = 1, at } = event
  const started = withTopic(board, topicId, { status: 'discussing', rank: null, table: event.table ?? null })
  return withCurrentTopic(started, table, { topicId, timebox, clockStartedAt: at, roundId: null })
}

/** Parks a topic. If a table is discussing it, that discussion ends. */
export function parkTopic(board: Board, topicId: Id, at: Instant): Board {
  const running = runningTopicsOf(board).find((one) => one.topicId === topicId)
  const left = running ? withCurrentTopic(endTimebox(board, running, at), running.table, null) : board
  return withTopic(left, topicId, { status: 'parked', rank: null })
}

export function applyDiscussionEvent(board: Board, event: DiscussionEvent): Board {
  const { at, table = 1 } = event
  const { current } = tableStateOf(board, table)
  if (!current) return board
  const { timebox } = current
  const withCurrent = (next: Board, change: Partial<Current>) =>
    withTableState(next, table, { current: { ...current, ...change } })
  switch (event.type) {
    case 'round-opened': {
      const { roundId: id, topicId, headCount, countedIds = [], endsAt = null } = event
      const round: Round = {
        ...OPEN_ROUND,
        id,
        topicId,
        openedAt: at,
        endsAt,
        headCount,
        countedIds,
        thumbs: new Map(),
      }
      return withCurrent({ ...board, rounds: withEntry(board.rounds, id, round) }, { roundId: id })
    }
    case 'thumb-raised': {
      const round = board.rounds.get(event.roundId)
      if (!round) return board
      const thumbs = withEntry(round.thumbs, event.participantId, event.value)
      return shortenCompleteThumbVotes(withThumbVoteChange(board, round.id, { thumbs }), at)
    }
    case 'round-closed':
      return closeThumbVote(board, event.roundId, at, { outcome: event.outcome, actsAt: event.actsAt })
    case 'outcome-held':
      return withThumbVoteChange(board, event.roundId, { actsAt: null })
    case 'topic-continued': {
      const continued = (board.topics.get(event.topicId)?.continued ?? 0) + 1
      const clockStartedAt = current.clockStartedAt === null ? null : at
      const next = withTopic(endTimebox(board, current, at), event.topicId, { continued })
      return withCurrent(next, { timebox: event.timebox, clockStartedAt, roundId: null })
    }
    case 'topic-finished': {
      const { topicId, discussedOrder } = event
      const overtimeMs = event.noOvertime ? 0 : MAX_OVERTIME_MS
      const over = withTopic(endTimebox(board, current, at, overtimeMs), topicId, {
        status: 'discussed',
        discussedOrder,
        discussedAt: at,
      })
      return withCurrentTopic(over, table, null)
    }
    case 'timebox-paused': {
      const paused = { ...timebox, endsAt: null, leftMs: event.leftMs }
      return withCurrent(addSpentTime(board, current, at), { clockStartedAt: null, timebox: paused })
    }
    case 'timebox-resumed':
      return withCurrent(board, { clockStartedAt: at, timebox: { ...timebox, endsAt: event.endsAt, leftMs: null } })
    case 'timebox-extended': {
      const changed = {
        ...timebox,
        lengthMs: timebox.lengthMs + event.byMs,
        endsAt: timebox.endsAt === null ? null : timebox.endsAt + event.byMs,
        leftMs: timebox.leftMs === null ? null : timebox.leftMs + event.byMs,
      }
      return withCurrent(board, { timebox: changed })
    }
    default:
      return event satisfies never
  }
}

const OPEN_ROUND = { closedAt: null, outcome: null, actsAt: null } as const

/** How long a thumb vote stays open after everyone has voted, in ms, so that the last voter can correct a slip. */
const LAST_THUMB_MS = 2_000

function openThumbVotesOf(board: Board): Round[] {
  const rounds = runningTopicsOf(board).flatMap(({ table }) => thumbVoteAtTable(board, table) ?? [])
  return rounds.filter(({ closedAt }) => closedAt === null)
}

/**
 * Makes each thumb vote in which everyone has voted end soon, unless it has no time limit. Call it after a thumb, and
 * after someone has left a table or the board.
 */
export function shortenCompleteThumbVotes(board: Board, at: Instant): Board {
  const endsAt = at + LAST_THUMB_MS
  return openThumbVotesOf(board)
    .filter((round) => round.endsAt !== null && endsAt < round.endsAt && hasEveryoneVoted(board, round))
    .reduce((next, { id }) => withThumbVoteChange(next, id, { endsAt }), board)
}

/** After a guest has signed in, an open thumb vote that counted the guest waits for the member. */
export function countMemberInsteadOfGuest(board: Board, guestId: Id, memberId: Id): Board {
  return openThumbVotesOf(board).reduce((next, round) => {
    const countedIds = [...new Set(round.countedIds.map((id) => (id === guestId ? memberId : id)))]
    return withThumbVoteChange(next, round.id, { countedIds })
  }, board)
}

/** Also stores the vote's head count, so that the result doesn't change when people leave later. */
function closeThumbVote(board: Board, roundId: Id, at: Instant, result: Partial<Round>): Board {
  const round = board.rounds.get(roundId)
  if (!round) return board
  const closed = { closedAt: round.closedAt ?? at, headCount: headCountOf(board, round) }
  return withThumbVoteChange(board, roundId, { ...closed, ...result })
}

/** The longest time after a timebox's end that counts as discussion, since a board may be left open by mistake. */
const MAX_OVERTIME_MS = 30 * minuteMs

/** Adds the timebox's elapsed time to the topic's total, and closes its thumb vote if there is one. */
function endTimebox(board: Board, current: Current, at: Instant, overtimeMs = MAX_OVERTIME_MS): Board {
  const { topicId, timebox, clockStartedAt, roundId } = current
  const closed = roundId ? closeThumbVote(board, roundId, at, { actsAt: null }) : board
  return addSpentTime(closed, { topicId, timebox, clockStartedAt }, at, overtimeMs)
}

function addSpentTime(
  board: Board,
  current: Omit<Current, 'roundId'>,
  at: Instant,
  overtimeMs = MAX_OVERTIME_MS,
): Board {
  const { topicId, timebox, clockStartedAt } = current
  const topic = board.topics.get(topicId)
  if (!topic || clockStartedAt === null) return board
  const until = Math.min(at, (timebox.endsAt ?? at) + overtimeMs)
  return withTopic(board, topicId, { spentMs: topic.spentMs + Math.max(0, until - clockStartedAt) })
}

/** Sets a table's topic. Also lowers its raised hands and clears its speaker, which belonged to the previous topic. */
function withCurrentTopic(board: Board, table: number, current: Current | null): Board {
  return withTableState(withoutHandsAndSpeaker(board, table), table, { current })
}

export function withoutHandsAndSpeaker(board: Board, table: number): Board {
  const up = [...board.participants.values()].filter((one) => one.handAt !== null && tableNumberOf(one) === table)
  const participants = up.reduce((rows, { id }) => withFields(rows, id, { handAt: null }), board.participants)
  return withTableState({ ...board, participants }, table, { speakerId: null })
}

export function withTopic(board: Board, topicId: Id, change: Partial<Topic>): Board {
  return { ...board, topics: withFields(board.topics, topicId, change) }
}

function withThumbVoteChange(board: Board, roundId: Id, change: Partial<Round>): Board {
  return { ...board, rounds: withFields(board.rounds, roundId, change) }
}
