import { inject, onTestFinished } from 'vitest'
import { copyOfDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { installClock } from '#tests/season/clock'
import { planQueriesOnce } from '#tests/season/prepared-queries'

/** Gives the running test a database of its own, with the clock that a season moves. */
export async function openSeasonDatabase(): Promise<void> {
  const url = await copyOfDatabase(inject('database').template)
  onTestFinished(await installClock(url))
  onTestFinished(await planQueriesOnce(url))
  await switchDatabase(url)
}
