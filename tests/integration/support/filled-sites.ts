import { seedSample } from '#domains/sample/seed'
import { aCommunity } from '#tests/integration/support/community'
import { switchToCopyOf } from '#tests/integration/support/database-template'

// Each of these switches the test to a database of its own, whose URL is `env().databaseUrl`. Call it first in a test.

/** Opens a site with the sample, as `seedSample` makes it. */
export function openSample(now?: Date): Promise<void> {
  const key = `sample of ${now?.toISOString() ?? 'today'}`
  return switchToCopyOf({ key, start: 'migrated', fill: () => seedSample(now) })
}

/** Opens a site with what `aCommunity` makes. */
export function openCommunity(): ReturnType<typeof aCommunity> {
  return switchToCopyOf({ key: 'community', start: 'migrated', fill: aCommunity })
}
