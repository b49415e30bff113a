import { hash } from 'node:crypto'
import type { QueryConfig } from 'pg'
import { SequentialClient } from '#lib/db/sequential-client'
import { rowsOf } from '#tests/support/database/rows'

/**
 * Prepares every query, because a season repeats a few hundred, which take longer to plan than to run. Returns a function
 * that ends this.
 */
export async function planQueriesOnce(url: string): Promise<() => void> {
  await rowsOf(url, `ALTER DATABASE ${new URL(url).pathname.slice(1)} SET plan_cache_mode = force_generic_plan`)

  const { query } = SequentialClient.prototype
  SequentialClient.prototype.query = function (first: unknown, ...rest: unknown[]) {
    const config = first as QueryConfig
    const prepares = !config.name && /^\s*(?:SELECT|WITH)\b/.test(config.text)
    return query.call(this, prepares ? { ...config, name: hash('sha1', config.text) } : first, ...rest)
  }

  return () => {
    SequentialClient.prototype.query = query
  }
}
