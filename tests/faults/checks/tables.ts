import { applyEvents } from '#domains/board/decide/decide'
import type { LoggedEvent } from '#domains/board/model/board-events'
import type { Board, Id, Instant } from '#domains/board/model/state'
import {
  runningTopicsOf,
  tableNumberOf,
  tableNumbers,
  tableStateOf,
  thumbVoteAtTable,
} from '#domains/board/model/tables'
import { moderatesThisBoard } from '#domains/board/rules/policy'
import { nextTimers } from '#domains/board/view/next-timer'
import type { LogLine } from '#tests/faults/history'
import { withEmptyTexts } from '#tests/support/board/logged-events'

/**
 * Replays the log and checks the tables at every version: a topic runs at one table, once; a timer opens one thumb vote,
 * with its table's head count; a thumb counts once; and guests act only at their own table.
 */
export function tablesHold(start: Board, log: readonly LogLine[]): string[] {
  let board = start
  return log.flatMap(({ events, at, version, type, participantId }) => {
    const before = board
    board = applyEvents(board, events.map(withEmptyTexts), at)
    const found = [
      ...events.flatMap((event) => [...mayHappen(before, event), ...byOwnTable(before, participantId, event)]),
      ...topicsOf(board),
      ...peopleOf(board),
    ]
    return found.map((what) => `after ${type} at version ${version}: ${what}`)
  })
}

/** No table waits for a step of its clock. */
export function nothingIsOverdue(board: Board, now: Instant): string[] {
  return nextTimers(board).flatMap(({ type, at }) => (at < now ? `${type} is ${now - at} ms overdue` : []))
}

function mayHappen(board: Board, event: LoggedEvent): string[] {
  if (event.type === 'topic-started') {
    const { status } = board.topics.get(event.topicId) ?? {}
    return status === 'open' ? [] : [`${event.topicId} was started while it was ${status}`]
  }
  if (event.type !== 'round-opened') return []
  const table = tableNumberOf(event)
  const { timebox, roundId } = tableStateOf(board, table).current ?? {}
  const isDue = timebox?.id === event.roundId && roundId === null && (timebox.endsAt ?? Infinity) <= event.at
  const people = [...board.participants.values()].filter(
    (one) => one.removedAt === null && (board.tableCount === 1 || one.table === table),
  )
  // The room is read before a batch, so it may lack those who joined in it.
  const earlier = people.filter(({ joinedAt }) => joinedAt < event.at)
  const counts = event.headCount >= earlier.length && event.headCount <= people.length
  return [
    ...(isDue ? [] : [`table ${table} got a thumb vote that was not due`]),
    ...(counts ? [] : [`table ${table} has ${people.length} people, and a head count of ${event.headCount}`]),
  ]
}

/** Members may moderate the event, which only the site knows. So this checks guests. */
function byOwnTable(board: Board, by: Id | null, event: LoggedEvent): string[] {
  const guest = board.participants.get(by ?? '')
  const table = 'table' in event && event.type !== 'sat' ? event.table : undefined
  if (!table || guest?.personId !== null || moderatesThisBoard(board, guest) || tableNumberOf(guest) === table)
    return []
  return [`guest ${by} at table ${tableNumberOf(guest)} caused ${event.type} at table ${table}`]
}

function topicsOf(board: Board): string[] {
  const topics = [...board.topics.values()].filter(({ status }) => status === 'discussing')
  const discussed = topics.map((topic) => `${topic.id} at table ${tableNumberOf(topic)}`).toSorted()
  const current = runningTopicsOf(board)
    .map(({ topicId, table }) => `${topicId} at table ${table}`)
    .toSorted()
  return discussed.join() === current.join()
    ? []
    : [`discussed are ${discussed.join(' and ') || 'none'}, the tables have ${current.join(' and ') || 'none'}`]
}

/** Everyone has one seat, so a thumb that is only at its own table counts once. */
function peopleOf(board: Board): string[] {
  const people = [...board.participants.values()].filter(({ removedAt }) => removedAt === null)
  return people.flatMap((one) => {
    const others = tableNumbers(board).filter((table) => table !== tableNumberOf(one))
    const votesAt = others.filter((table) => {
      const round = thumbVoteAtTable(board, table)
      return round?.closedAt === null && round.thumbs.has(one.id)
    })
    return [
      ...(tableNumberOf(one) > board.tableCount ? [`${one.id} sits at table ${one.table} of ${board.tableCount}`] : []),
      ...votesAt.map((table) => `${one.id} sits at table ${tableNumberOf(one)}, and has a thumb at table ${table}`),
    ]
  })
}
