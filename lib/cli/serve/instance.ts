import { type Env, setEnv } from '#lib/env'

/**
 * How long a server with a new data folder waits for an older server to store its instance id, if both upgrade
 * together.
 */
const INSTANCE_WAIT_MS = 15_000

/**
 * Switches a public site to the instance id in its database. Cookie names contain that id, so all servers then
 * recognize the same sessions. Local mode keeps the data folder's id, as it does the site key.
 */
export async function adoptSharedInstanceId(env: Env, isNewFolder: boolean): Promise<Env> {
  if (env.mode === 'local') return env
  // Imported here, because on a fresh clone the Prisma client was generated only a moment ago.
  const { agreeOnInstance } = await import('#lib/db/installation')
  const shared = { ...env, instance: await agreeOnInstance(env.instance, isNewFolder ? INSTANCE_WAIT_MS : 0) }
  setEnv(shared)
  return shared
}
