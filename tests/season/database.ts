import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { disconnect } from '#lib/db/client'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { migrate } from '#lib/db/migrate/migrate'
import { readEnv, setEnv } from '#lib/env'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { installClock } from '#tests/season/clock'
import { makeSiteFolder, removeSiteFolder } from '#tests/support/sites/site-folder'

/** Starts a PostgreSQL for the seasons of `npm run faults`, and lets this process use it. */
export async function openSeasonDatabase(stops: Lifecycle, keep: boolean): Promise<void> {
  const folder = await stops.open(
    () => makeSiteFolder('season-'),
    async (made) => (keep ? console.log(`The data of the last season is in ${made}`) : removeSiteFolder(made)),
  )
  const { url } = await stops.open(
    () => startEmbeddedPostgres(folder, { durable: false }),
    (server) => server.stop(),
  )
  const read = readEnv({}, { secret: 'a-site-key-for-tests-that-is-long', instance: 'test0000', databaseUrl: url })
  if (!read.ok) throw new Error(read.problems.join('\n'))
  setEnv(read.env)
  await stops.open(() => migrate(url))
  await stops.open(
    () => installClock(url),
    async (restoreClock) => {
      restoreClock()
      await Promise.all([disconnect(), closeRateLimiters()])
    },
  )
}
