import type { Tx } from '#lib/db/client'

/** The links to the calls of all events and series. Only organizers may see them all. */
export async function listCallUrls(tx: Tx): Promise<string[]> {
  const rows = await tx.$queryRaw<{ joinUrl: string }[]>`
    SELECT "joinUrl" FROM "Event" WHERE "joinUrl" <> '' UNION SELECT "joinUrl" FROM "Series" WHERE "joinUrl" <> '' ORDER BY 1`
  return rows.map(({ joinUrl }) => joinUrl)
}
