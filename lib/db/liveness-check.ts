import { setTimeout as wait } from 'node:timers/promises'
import pg from 'pg'
import type { Env } from '#lib/env'
import { newClient } from './connection.ts'
import { isOutage } from './outage.ts'

const timeoutMs = 4_000
const stepMs = 100

/** `idleBackends` are the ids of PostgreSQL's processes that are waiting for a query. */
export type Liveness = { answers: boolean; idleBackends: number[] }

/** The two are the same unless there is a pooler. */
export type DatabaseUrls = Pick<Env, 'databaseUrl' | 'directUrl'>

/**
 * Asks whether the database answers at all. It uses a new connection and none of our tables, so neither a full pool nor
 * a lock delays the answer. A pooler only has to take a connection, since a busy one would keep a query waiting.
 */
export async function checkLiveness({ databaseUrl, directUrl }: DatabaseUrls): Promise<Liveness> {
  const [direct, pooler] = await Promise.all([
    ask(directUrl, readIdleBackends),
    databaseUrl === directUrl ? null : ask(databaseUrl, async () => []),
  ])

  // A pooler's process ids are made up, so PostgreSQL's say nothing about our connections.
  return pooler ? { answers: direct.answers && pooler.answers, idleBackends: [] } : direct
}

type Question = (client: pg.Client) => Promise<Liveness['idleBackends']>

async function ask(url: string, question: Question): Promise<Liveness> {
  const client = newClient(url, 'quorum-liveness')
  const finished = new AbortController()

  try {
    return await Promise.race([connectAndAsk(client, question), giveUp(finished.signal)])
  } finally {
    finished.abort()

    // `end` alone would wait for a frozen database to close its side.
    void client.end()
    client.connection.stream.destroy()
  }
}

/** A refusal, such as for too many connections, is an answer too. */
async function connectAndAsk(client: pg.Client, question: Question): Promise<Liveness> {
  try {
    await client.connect()
    return { answers: true, idleBackends: await question(client) }
  } catch (error) {
    return { answers: error instanceof pg.DatabaseError || !isOutage(error), idleBackends: [] }
  }
}

async function readIdleBackends(client: pg.Client): Promise<number[]> {
  const { rows } = await client.query<{ pid: number }>(`SELECT pid FROM pg_stat_activity WHERE state LIKE 'idle%'`)

  return rows.map(({ pid }) => pid)
}

/** Waits in short steps, so that time in which this process was blocked or paused doesn't count against the database. */
async function giveUp(signal: AbortSignal): Promise<Liveness> {
  for (let waited = 0; waited < timeoutMs; waited += stepMs) await wait(stepMs, null, { signal })

  return { answers: false, idleBackends: [] }
}
