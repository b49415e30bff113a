import { dataFolderIdentityOf } from '#lib/cli/command/data-folder'
import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { disconnect } from '#lib/db/client'
import { readEnv, setEnv } from '#lib/env'
import { OwnDatabase } from '#tests/faults/own-database'
import { type FaultyProxy, openProxy } from '#tests/faults/proxy'
import { ServerProcess } from '#tests/faults/server-process'
import { freePort } from '#tests/support/network/ports'
import { makeSiteFolder, removeSiteFolder } from '#tests/support/sites/site-folder'

/** Two server processes on one database, each behind a proxy that can fail. */
export type Site = {
  folder: string
  database: OwnDatabase
  processes: readonly [ServerProcess, ServerProcess]
  proxies: readonly [FaultyProxy, FaultyProxy]
}

/** Time limit in ms for closing a process, with room for a busy machine. */
const CLOSE_MS = 20_000

/** Starts everything on free ports, with a separate data folder that is deleted at the end unless `keep` is set. */
export async function openSite(stops: Lifecycle, keep: boolean): Promise<Site> {
  const folder = await stops.open(
    () => makeSiteFolder('faults-'),
    async (path) => (keep ? undefined : removeSiteFolder(path)),
    CLOSE_MS,
  )
  const database = await stops.open(
    () => OwnDatabase.start(folder),
    (opened) => opened.stop(),
    CLOSE_MS,
  )
  lookIntoDatabase(folder, database.url)
  await stops.open(async () => undefined, disconnect)
  const open = async () => new ServerProcess(await freePort(), folder, database.url)
  const [one, two] = [await open(), await open()]
  for (const server of [one, two])
    await stops.open(
      async () => server.start(),
      () => server.stop(),
      CLOSE_MS,
    )
  const proxies = await Promise.all(
    [one, two].map(({ port }) =>
      stops.open(
        () => openProxy(port),
        (it) => it.close(),
      ),
    ),
  )
  return { folder, database, processes: [one, two], proxies: proxies as unknown as Site['proxies'] }
}

/** Lets this process read the database and sign cookies with the site's key. */
function lookIntoDatabase(folder: string, databaseUrl: string): void {
  const read = readEnv({}, { ...dataFolderIdentityOf(folder), databaseUrl })
  if (!read.ok) throw new Error(read.problems.join('\n'))
  setEnv(read.env)
}
