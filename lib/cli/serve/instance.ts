import { type Env, setEnv } from '#lib/env'

/**
 * Outside local mode, replaces this server's id with the one in the database. Cookie names contain the id, so all
 * servers of a site need the same one to share sessions.
 */
export async function adoptInstallationId(env: Env): Promise<Env> {
  if (env.mode === 'local') return env
  // The import is dynamic, because on a fresh clone the Prisma client does not exist when this file is loaded.
  const { getOrCreateInstallationId } = await import('#lib/db/installation-id-for-cookies')
  const shared = { ...env, instance: await getOrCreateInstallationId(env.instance) }
  setEnv(shared)
  return shared
}
