import { setTimeout as wait } from 'node:timers/promises'
import pg from 'pg'
import { newClient } from './connection.ts'
import { isOutage } from './outage.ts'

const timeoutMs = 4_000
const stepMs = 100

/** `idleBackends` are the ids of PostgreSQL's processes that are waiting for a query. */
export type Liveness = { answers: boolean; idleBackends: number[] }

/**
 * Asks whether the database answers at all. It uses a new connection and none of our tables, so neither a full pool nor
 * a lock delays the answer. A refusal, such as for too many connections, is an answer too.
 */
export async function checkLiveness(url: string): Promise<Liveness> {
  const client = newClient(url, 'quorum-liveness')
  const finished = new AbortController()

  try {
    return await Promise.race([readLiveness(client), giveUp(finished.signal)])
  } finally {
    finished.abort()

    // `end` alone would wait for a frozen database to close its side.
    void client.end()
    client.connection.stream.destroy()
  }
}

async function readLiveness(client: pg.Client): Promise<Liveness> {
  try {
    await client.connect()
    const { rows } = await client.query<{ pid: number }>(`SELECT pid FROM pg_stat_activity WHERE state LIKE 'idle%'`)

    return { answers: true, idleBackends: rows.map(({ pid }) => pid) }
  } catch (error) {
    return { answers: error instanceof pg.DatabaseError || !isOutage(error), idleBackends: [] }
  }
}

/** Waits in short steps, so that time in which this process was blocked or paused doesn't count against the database. */
async function giveUp(signal: AbortSignal): Promise<Liveness> {
  for (let waited = 0; waited < timeoutMs; waited += stepMs) await wait(stepMs, null, { signal })

  return { answers: false, idleBackends: [] }
}
