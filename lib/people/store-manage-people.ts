import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { hasSimilarNameSql, personMatchesSql } from '#lib/search/store'
import type { ListedPerson, ManagedPerson, PeopleFilter, PeoplePage, PeopleQuery } from './view-people-list.ts'

const pageSize = 50

const columns = {
  id: true,
  name: true,
  email: true,
  role: true,
  createdAt: true,
  nameHidden: true,
  removedAt: true,
  tags: true,
} as const

/** SQL subquery for everyone with an account, plus subscribers without one. */
const allPeopleSql = Prisma.sql`(
  SELECT p."id", p."name", p."email", p."role"::text, p."createdAt", p."nameHidden", p."removedAt", p."tags",
         EXISTS (SELECT 1 FROM "Subscription" s WHERE s."email" = p."email" AND s."endedAt" IS NULL) AS "subscribed"
    FROM "Person" p
  UNION ALL
  SELECT s."id", coalesce(s."name", ''), s."email", 'subscriber', s."confirmedAt", false, NULL, '{}', true
    FROM "Subscription" s WHERE s."endedAt" IS NULL AND NOT EXISTS (SELECT 1 FROM "Person" p WHERE p."email" = s."email")) p`

const filterConditions: Record<PeopleFilter, Prisma.Sql> = {
  everybody: Prisma.sql`p."removedAt" IS NULL`,
  organizers: Prisma.sql`p."removedAt" IS NULL AND p."role" = 'organizer'`,
  subscribers: Prisma.sql`p."removedAt" IS NULL AND p."subscribed"`,
  removed: Prisma.sql`p."removedAt" IS NOT NULL`,
}

async function countPeopleWhere(condition: Prisma.Sql): Promise<number> {
  const [row] = await db().$queryRaw<
    { count: number }[]
  >`SELECT count(*)::int AS count FROM ${allPeopleSql} WHERE ${condition}`
  return row?.count ?? 0
}

/**
 * A page of people whose name, email address or tags contain the search words: organizers first, then by name. If no
 * one matches, returns people with similar names. A page number beyond the end returns the last page.
 */
export async function searchPeople({ search, show, page: wanted }: PeopleQuery): Promise<PeoplePage> {
  const named = Prisma.sql`${filterConditions[show]} AND ${personMatchesSql(Prisma.sql`p`, search, Prisma.sql`array_to_string(p."tags", ' ')`)}`
  const [exact, everybody, organizers, subscribers, removed] = await Promise.all([
    countPeopleWhere(named),
    countPeopleWhere(filterConditions.everybody),
    countPeopleWhere(filterConditions.organizers),
    countPeopleWhere(filterConditions.subscribers),
    countPeopleWhere(filterConditions.removed),
  ])
  const isSimilar = search !== '' && exact === 0
  const condition = isSimilar
    ? Prisma.sql`${filterConditions[show]} AND ${hasSimilarNameSql(Prisma.sql`p`, search)}`
    : named
  const found = isSimilar ? await countPeopleWhere(condition) : exact
  const pages = Math.max(1, Math.ceil(found / pageSize))
  const page = Math.min(wanted, pages)
  const people = await db().$queryRaw<ListedPerson[]>`
    SELECT "id", "name", "email", "role", "createdAt", "nameHidden", "tags", "subscribed" FROM ${allPeopleSql} WHERE ${condition}
     ORDER BY "role" <> 'organizer', lower(coalesce(nullif("name", ''), "email")), "id"
     LIMIT ${pageSize} OFFSET ${(page - 1) * pageSize}`
  const counts = { everybody, organizers, subscribers, removed }
  return { people, page, pages, found, similar: isSimilar && found > 0, counts }
}

/** A person's details for organizers. Also finds blocked people. */
export async function readPersonDetails(id: string): Promise<ManagedPerson | null> {
  return db().person.findUnique({ where: { id }, select: columns })
}

export async function saveTags(tx: Tx, personId: string, tags: string[]): Promise<void> {
  await tx.person.update({ where: { id: personId }, data: { tags } })
}

export async function listOrganizerEmails(tx: Tx): Promise<string[]> {
  const where = { role: 'organizer', removedAt: null } as const
  const rows = await tx.person.findMany({ where, select: { email: true }, orderBy: { id: 'asc' } })
  return rows.map(({ email }) => email)
}
