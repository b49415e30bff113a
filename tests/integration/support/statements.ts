import { Client } from 'pg'
import { vi } from 'vitest'
import { db } from '#lib/db/client'

/** Counts the SQL statements of this process while `work` runs. */
export async function statementsOf(work: () => Promise<unknown>): Promise<number> {
  const query = vi.spyOn(Client.prototype, 'query')
  try {
    await work()
    const count = query.mock.calls.length
    if (count === 0) throw new Error('No SQL statement was recorded.')
    return count
  } finally {
    query.mockRestore()
  }
}

/** The largest number of boards that a single transaction locked while `work` ran. */
export async function boardsAtOnce(work: () => Promise<unknown>): Promise<number> {
  const query = vi.spyOn(Client.prototype, 'query')
  try {
    await work()
    const held = new Map<unknown, number>()
    let most = 0
    for (const [index, [asked]] of query.mock.calls.entries()) {
      const client = query.mock.contexts[index]
      const text = typeof asked === 'string' ? asked : ((asked as { text?: string } | undefined)?.text ?? '')
      if (/^BEGIN/i.test(text)) held.set(client, 0)
      if (/FROM "Board" .*FOR /s.test(text)) held.set(client, (held.get(client) ?? 0) + 1)
      most = Math.max(most, held.get(client) ?? 0)
    }
    return most
  } finally {
    query.mockRestore()
  }
}

/** How many statements on this database are waiting for a lock. */
export function waitingForLocks(): Promise<number> {
  return db().$executeRaw`SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND datname = current_database()`
}
