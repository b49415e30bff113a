import type { Socket } from 'node:net'
import type pg from 'pg'
import { log } from '#lib/log'
import { openConnections } from './connection.ts'

/** How long both ends must have waited for each other, in ms. Until then, the query or its answer may be on its way. */
const stuckAfterMs = 5_000

type Sighting = { at: number; bytes: number }

/**
 * Closes connections whose query or answer was lost, as by a proxy that hung: we wait for an answer, while PostgreSQL
 * waits for a query. They would never return to their pool. A query that PostgreSQL is working on has no time limit.
 */
export class StuckConnections {
  #suspects = new Map<pg.Client, Sighting>()

  get hasSuspects(): boolean {
    return this.#suspects.size > 0
  }

  /** Closes those that every call of the last five seconds found waiting, with no byte sent or received. */
  closeConfirmed(idleBackends: readonly number[], now = performance.now()): void {
    const waiting = [...openConnections].filter((one) => awaitsAnswer(one) && idleBackends.includes(one.processID))
    this.#suspects = new Map(waiting.map((client) => [client, this.#firstSightingOf(client, now)]))

    for (const [client, { at }] of this.#suspects) {
      if (now - at < stuckAfterMs) continue

      log().warn('a connection to the database was stuck, and is closed')
      socketOf(client).destroy()
    }
  }

  #firstSightingOf(client: pg.Client, now: number): Sighting {
    const { bytesRead, bytesWritten } = socketOf(client)
    const bytes = bytesRead + bytesWritten
    const earlier = this.#suspects.get(client)

    return earlier?.bytes === bytes ? earlier : { at: now, bytes }
  }
}

const socketOf = (client: pg.Client) => client.connection.stream as Socket

/** Not while bytes wait in our own buffers, as those of a backup do on a slow disk. */
function awaitsAnswer(client: pg.Client): boolean {
  const { readableLength, writableLength } = socketOf(client)

  return !client.readyForQuery && readableLength === 0 && writableLength === 0
}
