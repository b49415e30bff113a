import { SYSTEM_COMMANDS } from '#domains/board/decide/people'
import type { Id } from '#domains/board/model/state'
import { commandTypesWhere } from '#domains/board/rules/access'
import { AUTO_CLOSE_PERIOD_MS, type AutoCloseFacts, LEFT_OPEN_AFTER_MS } from '#domains/board/rules/left-open'
import { publishedEvents } from '#domains/events/rules-status'
import { readDatabaseTime, type Tx } from '#lib/db/client'

/** The open boards of events that ended between three hours and a week ago. `isDueToAutoClose` decides about each. */
export async function findBoardsLeftOpen(tx: Tx): Promise<Id[]> {
  const now = await readDatabaseTime(tx)
  const endsAt = {
    gte: new Date(now.getTime() - AUTO_CLOSE_PERIOD_MS),
    lte: new Date(now.getTime() - LEFT_OPEN_AFTER_MS),
  }

  const boards = await tx.board.findMany({
    where: { stage: { not: 'closed' }, event: { ...publishedEvents, endsAt } },
    select: { id: true },
  })
  return boards.map(({ id }) => id)
}

/** The commands that come without anyone's press: those of timers and of opening a board, and those that a page sends. */
const automaticCommands = [...Object.keys(SYSTEM_COMMANDS), ...commandTypesWhere(({ automatic }) => automatic)]

/** The caller must hold the locks on the event and its board. */
export async function readAutoCloseFacts(tx: Tx, boardId: Id): Promise<AutoCloseFacts> {
  const event = await tx.event.findUniqueOrThrow({ where: { id: boardId }, select: { status: true, endsAt: true } })
  const lastCommand = await tx.boardCommand.findFirst({
    where: { boardId, type: { notIn: automaticCommands } },
    orderBy: { version: 'desc' },
    select: { at: true },
  })

  return {
    status: event.status,
    endsAt: event.endsAt.getTime(),
    lastCommandAt: lastCommand?.at.getTime() ?? null,
    now: (await readDatabaseTime(tx)).getTime(),
  }
}
