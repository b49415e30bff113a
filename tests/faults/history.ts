import type { LoggedEvent } from '#domains/board/model/board-events'
import type { Id, Instant } from '#domains/board/model/state'

// The record of a run for the checks: plain data, so that tests can construct an invalid one.

/** The result of one request: a response, or none, because the connection broke or the client disconnected. */
export type Ended = { answered: false } | { answered: true; status: number; code?: string; version?: number }

/** One attempt. `again`: the command was known to be accepted before it was sent, so it must get the first response. */
export type Attempt = Ended & { again?: true }

/** A command with all its attempts. `garbled` marks a malformed one. */
export type Sent = { boardId: Id; id: Id; by: string; type: string; body: string; garbled?: true; attempts: Attempt[] }

/** A row of the log. */
export type LogLine = {
  boardId: Id
  version: number
  commandId: Id
  participantId: Id | null
  type: string
  at: Instant
  events: readonly LoggedEvent[]
}

/** How a client got to a version: with a full snapshot, or with a patch. */
export type Arrival = { kind: 'snapshot'; version: number } | { kind: 'patch'; from: number; to: number }

/** The database was unavailable, or there were too many requests. The command may have been accepted or not. */
const NOT_NOW = new Set([429, 503])

/** Whether an attempt was accepted, refused, or left the result open. */
export function sayingOf(attempt: Ended): 'accepted' | 'refused' | 'open' {
  if (!attempt.answered || NOT_NOW.has(attempt.status) || attempt.status >= 500) return 'open'
  return attempt.status === 200 ? 'accepted' : 'refused'
}

/** The log by board and command id. The unique key `boardId, commandId` allows at most one row for each. */
export function rowsById(log: readonly LogLine[]): ReadonlyMap<string, LogLine> {
  return new Map(log.map((line) => [keyOf(line.boardId, line.commandId), line]))
}

/** The key of a command across all boards. */
export function keyOf(boardId: Id, commandId: Id): string {
  return `${boardId} ${commandId}`
}
