import { randomUUID } from 'node:crypto'
import type { Id } from '#domains/board/model/state'
import { db } from '#lib/db/client'
import type { Client } from '#tests/faults/client'
import { sayingOf } from '#tests/faults/history'
import type { Order } from '#tests/faults/host'

const TABLES = 3
const INSIST_MS = 60_000

/**
 * Splits a new board, and leaves a timer with no time left at each table. Returns the ids of their timeboxes.
 *
 * Call it before anyone opens the board. Until then no process runs its timers, so the first readers find them all due at
 * once, however slow the machine is.
 */
export async function leaveTimersDue(moderator: Client): Promise<Id[]> {
  await send(moderator, { type: 'set-tables', count: TABLES })
  await send(moderator, { type: 'set-phase', phase: 'discussing' })

  const timeboxIds: Id[] = []
  for (let table = 1; table <= TABLES; table++) {
    const topicId = await send(moderator, { type: 'propose', title: `First topic at table ${table}` })
    const timeboxId = await send(moderator, { type: 'start-topic', topicId, table })
    await send(moderator, { type: 'end-timebox', timeboxId })
    timeboxIds.push(timeboxId)
  }

  return timeboxIds
}

/** How many of these timeboxes had their thumb vote open at the same instant as another. A vote has its timebox's id. */
export async function countEndedTogether(timeboxIds: Id[]): Promise<number> {
  const rounds = await db().round.findMany({ where: { id: { in: timeboxIds } } })
  const byInstant = Map.groupBy(rounds, ({ openedAt }) => openedAt.getTime())

  return [...byInstant.values()].filter(({ length }) => length > 1).flat().length
}

/** Returns the command's id, which is also that of the topic or timebox that it makes. */
async function send(by: Client, order: Order): Promise<Id> {
  const id = randomUUID()
  const attempt = await by.insistOn({ id, ...order }, 0, Date.now() + INSIST_MS)

  const ranOutByItself = attempt.answered && attempt.code === 'time-is-up'
  if (sayingOf(attempt) === 'accepted' || ranOutByItself) return id

  throw new Error(`${order.type} was not accepted: ${JSON.stringify(attempt)}`)
}
