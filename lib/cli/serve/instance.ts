import { type Env, setEnv } from '#lib/env'

/**
 * How long a server with a new data folder waits for an existing server to store its instance id in the database. This
 * matters when both are upgraded at the same time.
 */
const INSTANCE_WAIT_MS = 15_000

/**
 * Switches a public site to the instance id in its database. Cookie names contain that id, so all servers then
 * recognize the same sessions. Local mode keeps the id from its data folder.
 */
export async function adoptInstallationId(env: Env, isNewFolder: boolean): Promise<Env> {
  if (env.mode === 'local') return env
  // Imported here, because on a fresh clone the Prisma client was generated only a moment ago.
  const { getOrCreateInstallationId } = await import('#lib/db/installation')
  const shared = { ...env, instance: await getOrCreateInstallationId(env.instance, isNewFolder ? INSTANCE_WAIT_MS : 0) }
  setEnv(shared)
  return shared
}
