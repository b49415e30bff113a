import { setTimeout as wait } from 'node:timers/promises'
import { db } from './client.ts'

const POLL_MS = 100

/**
 * Returns the id that all servers of this database use in cookie names. If none is stored yet, stores `offered`, the id
 * from this server's data folder. Earlier releases used that id in cookie names, so people stay signed in.
 * @param yieldMs - how long to wait for another server to store its id first, if people are signed in. Pass this if the
 * data folder is new, because then no existing cookie uses `offered`.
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
