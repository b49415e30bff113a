import { singleton } from '#lib/singleton'
import { db } from './client.ts'
import { isDiskFull } from './disk-space.ts'
import { isOutage } from './outage.ts'

/** How long a result is cached, in ms. Each check writes to the database, and anyone can request a health check. */
const cacheMs = 5_000

type Outcome = 'up' | 'disk-full' | 'read-only'

const last = singleton<{ at: number; answer: Promise<Outcome> }>('last-write-check')

/**
 * Tests whether the database accepts writes, and caches the result for five seconds. The test writes a few hundred KB,
 * because a single row would still fit into the existing pages of a full disk.
 */
export function checkWritable(): Promise<Outcome> {
  const now = performance.now()
  if (!last.value || now - last.value.at > cacheMs) last.value = { at: now, answer: tryTestWrite() }
  return last.value.answer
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
