import { searchSite } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { db, disconnect } from '#lib/db/client'
import { answerParent } from '#tests/bench/child'
import { useEnv as setTestEnv } from '#tests/support/runner/env'

// Searches as the site does, through its own connections.

/** Runs each search once; without any, reads as many rows by their key. */
export type SearchAsk = { databaseUrl: string; searches: readonly string[] } | { databaseUrl: string; rows: number }
/** How long each took in ms, and how many results there were. */
export type SearchReply = { ms: number[]; found: number }

let open = ''

answerParent(async (ask: SearchAsk): Promise<SearchReply> => {
  if (ask.databaseUrl !== open) {
    await disconnect()
    open = setTestEnv({ databaseUrl: ask.databaseUrl }).databaseUrl
  }
  return 'rows' in ask ? readRows(ask.rows) : search(ask.searches)
})

async function search(searches: readonly string[]): Promise<SearchReply> {
  const reply: SearchReply = { ms: [], found: 0 }
  for (const typed of searches) {
    const start = performance.now()
    const answer = await searchSite(visitor, typed)
    reply.ms.push(performance.now() - start)
    if (!answer.ok) throw new Error(`${typed}: ${answer.failure.message}`)
    reply.found += answer.value.results.length
  }
  return reply
}

async function readRows(count: number): Promise<SearchReply> {
  const rows = await db().$queryRaw<{ id: string }[]>`SELECT "id" FROM "Resource" ORDER BY "id" LIMIT ${count}`
  const reply: SearchReply = { ms: [], found: 0 }
  for (const { id } of rows) {
    const start = performance.now()
    const found = await db().$queryRaw<object[]>`SELECT * FROM "Resource" WHERE "id" = ${id}::uuid`
    reply.ms.push(performance.now() - start)
    reply.found += found.length
  }
  return reply
}
