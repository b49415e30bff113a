import { expect, it } from 'vitest'
import { db } from '#lib/db/client'
import { workersHere } from '#tests/support/runner/workers'

it('allows the connections of all workers', async () => {
  const [limit] = await db().$queryRaw<{ max_connections: string }[]>`SHOW max_connections`

  expect(Number(limit?.max_connections)).toBeGreaterThanOrEqual(workersHere().databaseConnections)
})
