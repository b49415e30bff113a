import { hash } from 'node:crypto'
import pg from 'pg'
import { Prisma } from '#lib/db/generated/client'
import { RetryingPool } from './retrying-pool.ts'
import { SequentialClient } from './sequential-client.ts'

// PostgreSQL keeps a prepared statement on one connection. A pooler such as PgBouncer may switch connections between
// transactions, so client.ts uses this file's client and pool classes only without a pooler.

const preparedMarker = '/* prepared */'

/**
 * An SQL prefix that makes a query a prepared statement. It is for frequent queries that take longer to plan than to
 * run, and only if they look up by key or have no parameters: the best plan of a search or list depends on its
 * parameters.
 */
export const prepared = Prisma.raw(preparedMarker)

/**
 * A short list of ids for `= ANY(…)` in a prepared statement. If PostgreSQL's planner could see the ids, it would make
 * a new plan for each call instead of reusing one. The subquery hides them.
 */
export function idArrayParameterSql(ids: readonly string[]): Prisma.Sql {
  return Prisma.sql`(SELECT ${ids}::uuid[])::uuid[]`
}

/** Whether this error code can mean that a prepared statement is gone, or that a migration has changed its types. */
export function mayBeStalePreparedStatement(sqlState: string | null | undefined): boolean {
  return /^(?:0A|26|42)/.test(sqlState ?? '')
}

const isMarkedPrepared = (args: unknown[]): args is [pg.QueryConfig] =>
  args.length === 1 && (args[0] as pg.QueryConfig).text?.includes(preparedMarker)

/** Part of each prepared statement's name. An outdated statement increments it, so all connections prepare again. */
let generation = 0

async function runAsPreparedStatement<T>(
  query: pg.QueryConfig,
  run: (named: pg.QueryConfig) => Promise<T>,
): Promise<T> {
  try {
    return await run({ ...query, name: `${generation}:${hash('sha1', query.text)}` })
  } catch (error) {
    if (error instanceof pg.DatabaseError && mayBeStalePreparedStatement(error.code)) generation += 1
    throw error
  }
}

/**
 * The client for transactions, which prepares the queries marked with `prepared`. If a statement is outdated,
 * `transaction` in client.ts retries the whole transaction.
 */
export class PreparingClient extends SequentialClient {
  override query(...args: unknown[]): never {
    return (
      isMarkedPrepared(args) ? runAsPreparedStatement(args[0], (named) => super.query(named)) : super.query(...args)
    ) as never
  }
}

/** Runs queries marked with `prepared` outside transactions, and retries a statement that is outdated. */
export class PreparingPool extends RetryingPool {
  override query(...args: unknown[]): never {
    if (!isMarkedPrepared(args)) return super.query(...(args as [pg.QueryConfig])) as never
    return runAsPreparedStatement(args[0], (named) => super.query(named)).catch((error: unknown) => {
      if (error instanceof pg.DatabaseError && mayBeStalePreparedStatement(error.code)) return super.query(args[0])
      throw error
    }) as never
  }
}
