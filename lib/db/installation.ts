import { setTimeout as wait } from 'node:timers/promises'
import { db } from './client.ts'

const POLL_MS = 100

/**
 * Returns the id that all servers of this database use in cookie names. The first server to start stores the id from
 * its data folder (`offered`), which is the one that earlier releases used for session cookies.
 * @param yieldMs - how long to wait for another server to store its id first, if people are signed in. Pass it for a
 * new data folder, whose id can't be in their cookies.
 */
export async function getOrCreateInstallationId(offered: string, yieldMs = 0): Promise<string> {
  const end = performance.now() + yieldMs
  while (performance.now() < end && (await hasSessionsButNoInstallationId())) await wait(POLL_MS)
  await db().installation.createMany({ data: [{ instance: offered }], skipDuplicates: true })
  return (await db().installation.findFirstOrThrow()).instance
}

async function hasSessionsButNoInstallationId(): Promise<boolean> {
  return (await db().installation.count()) === 0 && (await db().session.findFirst({ select: { id: true } })) !== null
}
