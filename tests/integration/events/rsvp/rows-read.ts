import { Client, type QueryConfig } from 'pg'
import { vi } from 'vitest'
import { db } from '#lib/db/client'

/** A node of a plan from `EXPLAIN ANALYZE`. Its numbers of rows are averages over its loops. */
type Plan = {
  'Relation Name'?: string
  'Actual Rows': number
  'Actual Loops': number
  'Rows Removed by Filter'?: number
  Plans?: Plan[]
}

/** How many rows PostgreSQL reads from tables for the queries of `read`. It runs them twice, so they must not write. */
export async function rowsReadBy(read: () => Promise<unknown>): Promise<number> {
  let rows = 0
  for (const { text, values = [] } of await recordQueries(read)) {
    const sql = `EXPLAIN (ANALYZE, FORMAT JSON) ${text}`
    const [explained] = await db().$queryRawUnsafe<[{ 'QUERY PLAN': [{ Plan: Plan }] }]>(sql, ...values)
    rows += rowsReadIn(explained['QUERY PLAN'][0].Plan)
  }

  return rows
}

async function recordQueries(read: () => Promise<unknown>): Promise<QueryConfig[]> {
  const query = vi.spyOn(Client.prototype, 'query')
  try {
    await read()
    if (query.mock.calls.length === 0) throw new Error('No SQL statement was recorded.')

    return query.mock.calls.map(([config]) => config as unknown as QueryConfig)
  } finally {
    query.mockRestore()
  }
}

function rowsReadIn(plan: Plan): number {
  const perLoop = plan['Relation Name'] ? plan['Actual Rows'] + (plan['Rows Removed by Filter'] ?? 0) : 0

  return (plan.Plans ?? []).reduce((sum, child) => sum + rowsReadIn(child), perLoop * plan['Actual Loops'])
}
