import pLimit from 'p-limit'
import type { QueryConfig } from 'pg'
import { UtcClient } from './connection.ts'

/**
 * Replaces a plain BEGIN, because our row locking needs READ COMMITTED (rule 1 in docs/architecture.md). Prisma's
 * `isolationLevel` option would cost a second statement.
 */
const begin = { text: 'BEGIN ISOLATION LEVEL READ COMMITTED' }

/**
 * A connection that runs its queries one at a time. In a transaction, Prisma sends queries for several relations at
 * once; pg queues them with a warning, and version 9 will reject them (prisma#29979).
 */
export class SequentialClient extends UtcClient {
  readonly #enqueue = pLimit(1)

  // Calls with a callback need no queue. They come from the pool, which gives a connection to one caller at a time.
  override query(...args: unknown[]): never {
    const [query] = args as [QueryConfig]
    if (typeof args.at(-1) === 'function' || args.length !== 1) return super.query(...(args as [QueryConfig])) as never
    return this.#enqueue(() => super.query(query.text === 'BEGIN' ? begin : query)) as never
  }
}
