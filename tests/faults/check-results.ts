import type { LoggedEvent } from '#domains/board/model/board-events'
import type { Board, Id } from '#domains/board/model/state'
import { db } from '#lib/db/client'
import { acknowledgedIsKept, countedIsAnsweredAgain } from '#tests/faults/checks/acknowledged'
import { enoughHappened } from '#tests/faults/checks/answers'
import { limitsHold } from '#tests/faults/checks/limits'
import { versionsInOrder } from '#tests/faults/checks/order'
import { garbledIsInvalid, refusedIsNotKept } from '#tests/faults/checks/refused'
import { logIsTheTables } from '#tests/faults/checks/replayed'
import { logIsWhole, logNamesTheSenders } from '#tests/faults/checks/strangers'
import { tablesHold } from '#tests/faults/checks/tables'
import type { Client } from './client.ts'
import type { LogLine } from './history.ts'
import { boardNow, type Earlier, type Person } from './people.ts'

/** Compares the log and the tables of a board with what its clients sent and received. */
export async function checkBoard(boardId: Id, start: Board, all: readonly Client[]): Promise<string[]> {
  const clients = all.filter((client) => client.boardId === boardId)
  const sent = clients.flatMap((client) => client.sent)
  const log = await readLog(boardId)
  const board = await boardNow(boardId)
  const turned = clients.map(({ person }) => person).filter(({ role }) => role === 'turncoat')
  return [
    ...acknowledgedIsKept(sent, log),
    ...countedIsAnsweredAgain(sent),
    ...refusedIsNotKept(sent, log),
    ...garbledIsInvalid(sent, log),
    ...logIsWhole(sent, log),
    ...logNamesTheSenders(sent, log, new Map(clients.map(({ name, person }) => [name, idsOf(board, person)]))),
    ...limitsHold(start, log, turned),
    ...tablesHold(start, log),
    ...logIsTheTables(start, log, board),
  ]
}

/** The participant ids of a person. Moderators can also act without having joined, which is logged as null. */
function idsOf({ participants }: Board, { role, personId, guestId }: Person): ReadonlySet<Id | null> {
  const ids = [...participants.values()].filter((one) => personId !== null && one.personId === personId)
  return new Set([...ids.map(({ id }) => id), ...(guestId ? [guestId] : []), ...(role === 'moderator' ? [null] : [])])
}

/** Checks the clients' records of the whole run. At least `least` commands must have been accepted, and as many refused. */
export function checkClients(clients: readonly Client[], least: number): string[] {
  const orders = clients.flatMap(({ name, follower }) => versionsInOrder(name, follower.arrivals))
  const sent = clients.flatMap((client) => client.sent)
  return [...orders, ...enoughHappened(sent, least)]
}

/** A topic of an earlier board is carried over to only one board, and only once. */
export async function checkCarried({ boardId }: Earlier): Promise<{ breaches: string[]; carried: number }> {
  const copies = await db().topic.findMany({
    where: { carriedBoardId: boardId, status: { not: 'removed' } },
    select: { carriedTopicId: true },
  })
  const once = new Set(copies.map(({ carriedTopicId }) => carriedTopicId))
  const breaches = once.size === copies.length ? [] : [`${once.size} topics were brought along ${copies.length} times`]
  return { breaches, carried: copies.length }
}

export async function readLog(boardId: Id): Promise<LogLine[]> {
  const rows = await db().boardCommand.findMany({ where: { boardId }, orderBy: { version: 'asc' } })
  return rows.map(({ version, commandId, participantId, type, at, events }) => ({
    ...{ boardId, version, commandId, participantId, type },
    at: at.getTime(),
    events: events as unknown as LoggedEvent[],
  }))
}
