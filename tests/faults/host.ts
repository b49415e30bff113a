import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { Id } from '#lib/board/model/state'
import type { ClientState } from '#lib/board/view/optimistic-updates'
import type { BoardView } from '#lib/board/view/view'
import { db } from '#lib/db/client'
import type { Client } from '#tests/faults/client'
import { sayingOf } from '#tests/faults/history'
import { aBoard } from '#tests/faults/people'

const LOOK_MS = 500
/** At one in this many looks, the host ends all timers at once. */
const LOOKS_A_BELL = 5
const LOOKS_A_MOVE = 7
const INSIST_MS = 3_000

type Order = { type: string; [field: string]: unknown }

/** Creates a board whose timers are so short that they run out during a test. */
export async function aQuickBoard(): Promise<Id> {
  const id = await aBoard()
  await db().board.update({ where: { id }, data: { ladder: [5, 5], romanVoteSeconds: 2 } })
  return id
}

/** Keeps a room split and discussing, whatever the random commands do to it, and counts what happened at its tables. */
export class Host {
  readonly #clients: readonly Client[]
  /** The thumb votes that opened in the same second as one at another table. */
  readonly #together = new Set<Id>()

  /** @param clients - those of one board */
  constructor(clients: readonly Client[]) {
    this.#clients = clients
  }

  /** Lets the moderator and the guests do what is next, all at the same time and at both processes. */
  async run(isOver: () => boolean): Promise<void> {
    const moderator = this.#clients.find(({ person }) => person.role === 'moderator')
    if (!moderator) throw new Error('The board has no moderator.')
    const guests = this.#clients.filter(({ person }) => person.role === 'guest')
    for (let look = 1; !isOver(); look++) {
      const { view } = moderator.follower.store.server()
      this.#noteRounds(view)
      const orders = [
        ...ordersFor(view, look % LOOKS_A_BELL === 0).map((order) => ({ by: moderator, order })),
        ...guests.flatMap((by, at) => turnOf(by.follower.store.server(), look + at).map((order) => ({ by, order }))),
      ]
      const end = Date.now() + INSIST_MS
      await Promise.all(
        orders.map(({ by, order }, at) => by.insistOn({ id: randomUUID(), ...order }, (look + at) % 2 ? 1 : 0, end)),
      )
      await wait(LOOK_MS)
    }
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
      'timers that ended together': this.#together.size,
    }
  }

  #noteRounds({ tables = [] }: BoardView): void {
    const rounds = tables.flatMap(({ round }) => (round?.endsAt ? { id: round.id, endsAt: round.endsAt } : []))
    for (const { id, endsAt } of rounds)
      if (rounds.some((other) => other.id !== id && Math.abs(other.endsAt - endsAt) < 1_000)) this.#together.add(id)
  }
}

/** What the board lacks. The `bell` moves each table on: it starts a topic, ends its timer, or finishes it. */
function ordersFor({ stage, phase, tables, topics, removed }: BoardView, bell: boolean): Order[] {
  // The moderator's random commands reopen a closed board.
  if (stage === 'closed') return []
  if (!tables) return [{ type: 'set-tables', count: 3 }]
  if (phase !== 'discussing') return [{ type: 'set-phase', phase: 'discussing' }]
  const open = topics.filter(({ status, hidden }) => status === 'open' && !hidden)
  if (open.length < tables.length) return tables.map(() => ({ type: 'propose', title: 'One more topic' }))
  if (!bell) return removed.map(({ id }) => ({ type: 'readmit-participant', participantId: id }))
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
  const next = view.topics.find(({ status, hidden }) => status === 'open' && !hidden)
  if (!current) return next ? [{ type: 'start-topic', topicId: next.id, table }] : []
  if (!current.roundId) return []
  const timeboxId = current.timebox.id
  if (round?.open) return [{ type: 'thumb', timeboxId, value: 'up' }]
  return [next ? { type: 'next-topic', timeboxId, topicId: next.id } : { type: 'finish-topic', timeboxId }]
}
