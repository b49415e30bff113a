import type { Lists, SiteRecord } from '#domains/export/community/schema'
import { batchesOf } from '#domains/import/store'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

/** Inserts rows whose fields are named like the columns, table by table: list a table before those that refer to it. Skips conflicting rows. */
export async function insertRows(tx: Tx, tables: Partial<Record<Prisma.ModelName, readonly object[]>>): Promise<void> {
  for (const [table, rows] of Object.entries(tables)) {
    const name = Prisma.raw(`"${table}"`)
    const columns = Prisma.raw(`"${Object.keys(rows[0] ?? {}).join('", "')}"`)
    for (const batch of batchesOf(rows, 500))
      await tx.$executeRaw`
        INSERT INTO ${name} (${columns})
        SELECT ${columns} FROM jsonb_populate_recordset(NULL::${name}, ${JSON.stringify(batch)}::jsonb)
        ON CONFLICT DO NOTHING`
  }
}

/** Prevents these people from being deleted or changing their email address until commit. Other updates can proceed. */
export async function lockPeopleAgainstDeletion(tx: Tx, emails: string[]): Promise<void> {
  await tx.$executeRaw`SELECT 1 FROM "Person" WHERE "email" IN (SELECT unnest(${emails}::text[])) ORDER BY "id" FOR KEY SHARE`
}

/** Whether the site has no events, resources or pages yet. */
export async function isSiteEmpty(tx: Tx): Promise<boolean> {
  const [row] = await tx.$queryRaw<{ bare: boolean }[]>`
    SELECT NOT (EXISTS (SELECT FROM "Event") OR EXISTS (SELECT FROM "Resource") OR EXISTS (SELECT FROM "Entry")) AS "bare"`
  return row?.bare ?? false
}

/** Whether the site has no subscribers, and no people but its organizers. */
export async function hasOnlyOrganizers(tx: Tx): Promise<boolean> {
  const [row] = await tx.$queryRaw<{ alone: boolean }[]>`
    SELECT NOT EXISTS (SELECT "email" FROM "Person" UNION SELECT "email" FROM "Subscription"
                       EXCEPT SELECT "email" FROM "Person" WHERE "role" = 'organizer') AS "alone"`
  return row?.alone ?? false
}

/** The ids of the exported series, events, resources and pages that the site already has, even under another id. */
export async function findExistingIds(tx: Tx, { series, events, resources, pages }: Lists): Promise<Set<string>> {
  const given = (rows: readonly object[], fields: string[]) =>
    Prisma.sql`jsonb_to_recordset(${JSON.stringify(rows, fields)}::jsonb)
      AS g("id" uuid, "uid" text, "slug" text, "title" text, "date" text, "seriesId" uuid, "seriesDate" text)`
  const rows = await tx.$queryRaw<{ id: string }[]>`
    WITH given AS MATERIALIZED (SELECT * FROM ${given(events, ['id', 'uid', 'slug', 'date', 'seriesId', 'seriesDate'])})
    SELECT "id" FROM given INTERSECT SELECT "id" FROM "Event"
    UNION SELECT g."id" FROM given g JOIN "Event" USING ("uid")
    UNION SELECT g."id" FROM given g JOIN "Event" USING ("slug", "date")
    UNION SELECT g."id" FROM given g JOIN "Event" USING ("seriesId", "seriesDate")
    UNION SELECT g."id" FROM ${given(pages, ['id', 'slug', 'title'])} JOIN "Entry" USING ("slug", "title")
    UNION SELECT "id" FROM ${given([...series, ...resources, ...pages], ['id'])}
      JOIN (SELECT "id" FROM "Series" UNION ALL SELECT "id" FROM "Resource" UNION ALL SELECT "id" FROM "Entry") here USING ("id")`
  return new Set(rows.map(({ id }) => id))
}

export async function readSlugs(
  tx: Tx,
  ...tables: ('Event' | 'FormerSlug' | 'Resource' | 'Entry')[]
): Promise<Set<string>> {
  const query = tables.map((table) => `SELECT "slug" FROM "${table}"`).join(' UNION ')
  const rows = await tx.$queryRaw<{ slug: string }[]>(Prisma.raw(query))
  return new Set(rows.map(({ slug }) => slug))
}

export async function readSeriesIds(tx: Tx): Promise<Set<string>> {
  return new Set((await tx.series.findMany({ select: { id: true } })).map(({ id }) => id))
}

export async function readJoinCodes(tx: Tx): Promise<Set<string | null>> {
  return new Set((await tx.board.findMany({ select: { joinCode: true } })).map(({ joinCode }) => joinCode))
}

/** Everyone's id by their email address. */
export async function readPersonIds(tx: Tx): Promise<Map<string, string>> {
  const people = await tx.person.findMany({ select: { id: true, email: true } })
  return new Map(people.map(({ id, email }) => [email, id]))
}

/** Keeps a form that was opened earlier from saving the settings that it shows. */
export async function outdateSettingsForms(tx: Tx): Promise<void> {
  await tx.site.updateMany({ data: { revision: { increment: 1 }, updatedAt: new Date() } })
}

/** Replaces the site's settings. If the site was not set up yet, its setup stage becomes `starting`. */
export async function replaceSiteSettings(
  tx: Tx,
  site: Omit<SiteRecord, 'logo' | 'access' | 'memberDomains'>,
): Promise<void> {
  await tx.site.upsert({
    where: { id: 1 },
    create: { ...site, stage: 'starting' },
    update: { ...site, revision: { increment: 1 }, updatedAt: new Date() },
  })
  await tx.site.updateMany({ where: { stage: 'empty' }, data: { stage: 'starting' } })
}
