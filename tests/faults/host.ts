import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { Id } from '#domains/board/model/state'
import type { ClientState } from '#domains/board/view/optimistic-updates'
import type { BoardView } from '#domains/board/view/view'
import { db } from '#lib/db/client'
import type { Client } from '#tests/faults/client'
import { sayingOf } from '#tests/faults/history'
import { aBoard } from '#tests/faults/people'

const LOOK_MS = 500
/** At one in this many looks, the host ends all timers at once. */
const LOOKS_A_BELL = 5
/** At the first bell and then at one in three, each table gets a new topic first, so that all have a timer to end. */
const LOOKS_A_FRESH_START = 3 * LOOKS_A_BELL
const LOOKS_A_MOVE = 7
const INSIST_MS = 3_000

export type Order = { type: string; [field: string]: unknown }

/** Creates a board whose timers are so short that they run out during a test. */
export async function aQuickBoard(): Promise<Id> {
  const id = await aBoard()
  await db().board.update({ where: { id }, data: { ladder: [5, 5], romanVoteSeconds: 2 } })
  return id
}

/** Keeps a room split and discussing, whatever the random commands do to it, and counts what happened at its tables. */
export class Host {
  readonly #clients: readonly Client[]
  readonly moderator: Client

  /** @param clients - those of one board */
  constructor(clients: readonly Client[]) {
    const moderator = clients.find(({ person }) => person.role === 'moderator')
    if (!moderator) throw new Error('The board has no moderator.')

    this.#clients = clients
    this.moderator = moderator
  }

  /** Lets the moderator and the guests do what is next, all at the same time and at both processes. */
  async run(isOver: () => boolean): Promise<void> {
    const { moderator } = this
    const guests = this.#clients.filter(({ person }) => person.role === 'guest')
    for (let look = 1; !isOver(); look++) {
      const { view } = moderator.follower.store.server()
      const isBell = look % LOOKS_A_BELL === 0
      const isFreshStart = look % LOOKS_A_FRESH_START === LOOKS_A_BELL

      if (isFreshStart && repairsOf(view).length === 0) await this.#endTimersTogether(moderator, view)
      else {
        const orders = [
          ...ordersFor(view, isBell).map((order) => ({ by: moderator, order })),
          ...guests.flatMap((by, at) => turnOf(by.follower.store.server(), look + at).map((order) => ({ by, order }))),
        ]
        await sendAtOnce(orders, look)
      }

      await wait(LOOK_MS)
    }
  }

  /** Starts a topic at each table, and ends all their timers at once. A timebox has the id of the command that began it. */
  async #endTimersTogether(by: Client, { tables = [], topics }: BoardView): Promise<void> {
    const open = topics.filter(isOpen)
    const starts = tables.map(({ number, current }, at) => {
      const how = current
        ? { type: 'next-topic', timeboxId: current.timebox.id }
        : { type: 'start-topic', table: number }
      return { by, order: { ...how, id: randomUUID(), topicId: open[at]?.id } }
    })
    await sendAtOnce(starts, 0)

    const ends = starts.map(({ order }) => ({ by, order: { type: 'end-timebox', timeboxId: order.id } }))
    await sendAtOnce(ends, 0)
  }

  /** How often each thing happened that a run must include. */
  played(): Record<string, number> {
    const accepted = (type: string, { sent }: Client) =>
      sent.filter((one) => one.type === type && one.attempts.some((attempt) => sayingOf(attempt) === 'accepted'))
    const count = (type: string, clients = this.#clients) => clients.flatMap((client) => accepted(type, client)).length
    const seats = (client: Client) => new Set(accepted('sit', client).map(({ body }) => JSON.parse(body).table))
    const guests = this.#clients.filter(({ person }) => person.role === 'guest')
    return {
      splitting: count('set-tables'),
      'people who moved': this.#clients.filter((client) => seats(client).size > 1).length,
      'topics that guests started': count('start-topic', guests) + count('next-topic', guests),
      'thumbs at tables': count('thumb'),
    }
  }
}

/** Sends the orders at the same time, to the two processes in turn. */
async function sendAtOnce(orders: { by: Client; order: Order }[], turn: number): Promise<void> {
  const end = Date.now() + INSIST_MS

  await Promise.all(
    orders.map(({ by, order }, at) => by.insistOn({ id: randomUUID(), ...order }, (turn + at) % 2 ? 1 : 0, end)),
  )
}

const isOpen = ({ status, hidden }: BoardView['topics'][number]) => status === 'open' && !hidden

/** What the board lacks for play at tables. The random commands run out, and may leave it in any state. */
function repairsOf({ stage, phase, tables, topics, settings, undoable }: BoardView): Order[] {
  if (stage === 'closed') return [{ type: 'undo', actId: undoable ?? randomUUID() }]
  if (!tables) return [{ type: 'set-tables', count: 3 }]
  if (phase !== 'discussing') return [{ type: 'set-phase', phase: 'discussing' }]
  if (settings.realThumbs) return [{ type: 'change-settings', settings: { realThumbs: false } }]

  const hasTopics = topics.filter(isOpen).length >= tables.length
  return hasTopics ? [] : tables.map(() => ({ type: 'propose', title: 'One more topic' }))
}

/** What the moderator does next. The `bell` moves each table on: it starts a topic, ends its timer, or finishes it. */
function ordersFor(view: BoardView, bell: boolean): Order[] {
  const repairs = repairsOf(view)
  if (repairs.length > 0) return repairs

  const { tables = [], topics, removed } = view
  if (!bell) return removed.map(({ id }) => ({ type: 'readmit-participant', participantId: id }))

  const open = topics.filter(isOpen)
  return tables.map(({ number, current }, at) => {
    if (!current) return { type: 'start-topic', topicId: open[at]?.id, table: number }
    return { type: current.roundId ? 'finish-topic' : 'end-timebox', timeboxId: current.timebox.id }
  })
}

/** What a guest does next at their table. All want the first open topic, so tables compete for it. */
function turnOf({ view, me }: ClientState, look: number): Order[] {
  if (!view.tables) return []
  const table = view.people.find(({ id }) => id === me?.id)?.table
  if (!table || look % LOOKS_A_MOVE === 0) return [{ type: 'sit', table: ((table ?? look) % view.tables.length) + 1 }]
  const { current, round } = view.tables[table - 1] ?? {}
  const next = view.topics.find(isOpen)
  if (!current) return next ? [{ type: 'start-topic', topicId: next.id, table }] : []
  if (!current.roundId) return []
  const timeboxId = current.timebox.id
  if (round?.open) return [{ type: 'thumb', timeboxId, value: 'up' }]
  return [next ? { type: 'next-topic', timeboxId, topicId: next.id } : { type: 'finish-topic', timeboxId }]
}
