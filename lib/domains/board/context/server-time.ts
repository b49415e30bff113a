import { db, readDatabaseTime } from '#lib/db/client'
import { singleton } from '#lib/singleton'

/** The difference between the database's clock and ours, in ms, and when it was measured. */
type Clock = { leadMs: number; measuredAt: number; measuring: Promise<void> | null }

const clock = singleton<Clock>('server-clock', () => ({ leadMs: 0, measuredAt: 0, measuring: null })).value

const syncIntervalMs = 60_000
const samples = 3

/** The database's time in ms, estimated without a query. Used for timers, and for the time that browsers get. */
export function serverNow(): number {
  return Date.now() + clock.leadMs
}

/** Measures the offset to the database's clock, at most once a minute. Only the first call waits for the result. */
export async function syncServerClock(): Promise<void> {
  if (performance.now() - clock.measuredAt < syncIntervalMs && clock.measuredAt > 0) return
  clock.measuring ??= measureClockOffset().finally(() => {
    clock.measuring = null
  })
  if (clock.measuredAt === 0) await clock.measuring
  else clock.measuring.catch(() => undefined)
}

/** Measures the offset to the database's clock with the fastest of a few queries, to within half of its round trip. */
async function measureClockOffset(): Promise<void> {
  let best = Number.POSITIVE_INFINITY
  for (let sample = 0; sample < samples; sample++) {
    const asked = performance.now()
    const theirs = (await readDatabaseTime(db())).getTime()
    const ours = Date.now()
    const trip = performance.now() - asked
    if (trip >= best) continue
    best = trip
    clock.leadMs = Math.round(theirs + trip / 2 - ours)
  }
  clock.measuredAt = performance.now()
}
