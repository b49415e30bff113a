import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { newShortCode } from '#lib/ids'
import { type BoardColumnName, boardSettingColumns, defaultBoard as unset } from './schema-board-defaults.ts'

/**
 * Creates an event's board, unless the event is missing, or is a draft and `byOrganizer` is false. The column defaults
 * of the SQL table Board must match `newBoard`.
 */
export async function createBoardIfMissing(tx: Tx, eventId: string, byOrganizer: boolean): Promise<void> {
  // Retries in the rare case that the random join code already belongs to another board.
  for (let tries = 0; tries < 3; tries++) if (await tryInsertBoard(tx, eventId, byOrganizer)) return
}

async function tryInsertBoard(tx: Tx, eventId: string, byOrganizer: boolean): Promise<boolean> {
  const joinCode = newShortCode()
  const settings = Object.keys(boardSettingColumns) as BoardColumnName[]

  await tx.$executeRaw`
    INSERT INTO "Board" ("id", ${Prisma.join(settings.map(columnSql))}, "joinCode", "voting", "lastAt")
    SELECT e."id", ${Prisma.join(settings.map(siteSettingSql))}, ${joinCode},
      coalesce(s."earlyVoting" AND NOT s."topicsHidden", ${unset.earlyVoting && !unset.topicsHidden}),
      date_trunc('milliseconds', clock_timestamp())
    FROM "Event" e LEFT JOIN "Site" s ON s."id" = 1
    WHERE e."id" = ${eventId}::uuid AND (${byOrganizer} OR event_is_public(e))
    ON CONFLICT DO NOTHING`

  const taken = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Board" WHERE "joinCode" = ${joinCode} AND "id" <> ${eventId}::uuid`
  return taken.length === 0
}

const columnSql = (name: BoardColumnName) => Prisma.raw(`"${name}"`)

/** SQL: a setting of the site `s`, or its initial value if the site has no row yet. */
function siteSettingSql(name: BoardColumnName): Prisma.Sql {
  return Prisma.sql`coalesce(s.${columnSql(name)}, ${unset[name]}::${Prisma.raw(boardSettingColumns[name])})`
}
