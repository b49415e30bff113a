import { db } from './client.ts'

/**
 * Returns the id that all servers of this database use in cookie names. If none is stored yet, stores `offered`, the id
 * from this server's data folder. Cookies from before the id was stored have that one, so people stay signed in.
 */
export async function getOrCreateInstallationId(offered: string): Promise<string> {
  await db().installation.createMany({ data: [{ instance: offered }], skipDuplicates: true })
  return (await db().installation.findFirstOrThrow()).instance
}
