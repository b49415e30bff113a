import { type Env, setEnv } from '#lib/env'

/** How long a server with a new data folder waits for another, upgraded at the same time, to store its instance id. */
const INSTANCE_WAIT_MS = 15_000

/** A public site uses the id in its database. Cookie names contain it, so all servers recognize the same sessions. */
export async function adoptInstallationId(env: Env, isNewFolder: boolean): Promise<Env> {
  if (env.mode === 'local') return env
  // Imported here, because on a fresh clone the Prisma client was generated only a moment ago.
  const { getOrCreateInstallationId } = await import('#lib/db/installation')
  const shared = { ...env, instance: await getOrCreateInstallationId(env.instance, isNewFolder ? INSTANCE_WAIT_MS : 0) }
  setEnv(shared)
  return shared
}
