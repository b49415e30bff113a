import { setTimeout as wait } from 'node:timers/promises'
import { withDatabase } from '#tests/bench/community'
import type { Site } from '#tests/bench/site'

const limitMs = 60_000

/** Waits until this query of a site's database has a row. Fails after a minute. */
export function waitForRow({ databaseUrl }: Site, query: string, values: unknown[] = []): Promise<void> {
  const until = performance.now() + limitMs

  return withDatabase(databaseUrl, async (client) => {
    while (!(await client.query(query, values)).rowCount) {
      if (performance.now() > until) throw new Error(`No row came for: ${query}`)
      await wait(20)
    }
  })
}
