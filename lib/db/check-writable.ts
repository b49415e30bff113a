import { db } from './client.ts'
import { isDiskFull } from './disk-space.ts'
import { isOutage } from './outage.ts'

/** How long a result is cached, in ms. Each check writes to the database, and anyone can request a health check. */
const cacheMs = 5_000

type Outcome = 'up' | 'disk-full' | 'read-only'

let last: { at: number; answer: Promise<Outcome> } | null = null

/**
 * Tests whether the database accepts writes, and caches the result for five seconds. The test writes a few hundred KB,
 * because a single row would still fit into the existing pages of a full disk.
 */
export function checkWritable(): Promise<Outcome> {
  const now = performance.now()
  if (!last || now - last.at > cacheMs) last = { at: now, answer: tryTestWrite() }
  return last.answer
}

async function tryTestWrite(): Promise<Outcome> {
  try {
    await db().$executeRaw`CREATE TEMP TABLE "Room" ON COMMIT DROP AS SELECT generate_series(1, 10000)`
    return 'up'
  } catch (error) {
    if (isDiskFull(error)) return 'disk-full'
    // Other errors, such as a missing privilege, don't prove that writes are refused, so the database counts as up.
    return isOutage(error) ? 'read-only' : 'up'
  }
}
