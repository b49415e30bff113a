import { countErasedBlocked } from '#domains/people/person/store-blocks'
import { countUnconfirmedSubscribers } from '#domains/people/subscriptions/store'
import { hasSimilarNameSql, personMatchesSql } from '#domains/search/store'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { alphabeticalSql } from '#lib/db/site-language'
import { pageOf } from '#lib/paging'
import {
  type ListedPerson,
  type ManagedPerson,
  type PeopleFilter,
  type PeoplePage,
  type PeopleQuery,
  type PeopleSort,
  peopleFilters,
  type SuggestedPerson,
  showsSubscriptions,
} from './view.ts'

const pageSize = 50

const columns = {
  id: true,
  name: true,
  email: true,
  role: true,
  createdAt: true,
  nameHidden: true,
  hasSignedIn: true,
  removedAt: true,
  tags: true,
} as const

/**
 * SQL subquery for people, from tables that include the accounts `p` and the subscriptions `s`. An opt-out by a guest who
 * never subscribed is stored as a subscription whose `endedAt` equals its `confirmedAt`. Such a row gets a null `source`.
 */
const peopleSql = (tables: Prisma.Sql) => Prisma.sql`(
  SELECT coalesce(p."id", s."id") AS "id", coalesce(nullif(p."name", ''), s."name", '') AS "name", "email",
         coalesce(p."role"::text, 'subscriber') AS "role", coalesce(p."createdAt", s."confirmedAt") AS "createdAt",
         p."nameHidden" IS TRUE AS "nameHidden", p."removedAt", coalesce(p."tags", '{}') AS "tags",
         s."id" IS NOT NULL AND s."endedAt" IS NULL AS "subscribed", s."confirmedAt", s."endedAt", s."importedFrom",
         CASE WHEN s."endedAt" IS DISTINCT FROM s."confirmedAt" THEN s."source" END AS "source",
         s."undeliverable" IS TRUE AS "undeliverable", s."pausedByBlock"
    FROM ${tables}) p`

/** Everyone with an account or a subscription, once each. */
const allPeopleSql = peopleSql(Prisma.sql`"Person" p FULL JOIN "Subscription" s USING ("email")`)

const filterConditions: Record<PeopleFilter, Prisma.Sql> = {
  // On a site for members only, a former subscriber can still sign in, so organizers must see them.
  everybody: Prisma.sql`p."removedAt" IS NULL
    AND (p."role" <> 'subscriber' OR p."subscribed" OR EXISTS (SELECT FROM "Site" WHERE "access" = 'members'))`,
  organizers: Prisma.sql`p."removedAt" IS NULL AND p."role" = 'organizer'`,
  subscribers: Prisma.sql`p."removedAt" IS NULL AND p."subscribed"`,
  unsubscribed: Prisma.sql`p."endedAt" IS NOT NULL AND NOT p."pausedByBlock"`,
  removed: Prisma.sql`p."removedAt" IS NOT NULL`,
}

async function countPeopleByFilter(): Promise<PeoplePage['counts']> {
  const counts = peopleFilters.map(
    (show) => Prisma.sql`count(*) FILTER (WHERE ${filterConditions[show]})::int AS ${Prisma.raw(show)}`,
  )
  const [row] = await db().$queryRaw<[PeoplePage['counts']]>`SELECT ${Prisma.join(counts)} FROM ${allPeopleSql}`
  return row
}

/**
 * A page of people whose name, email address or tags contain the search words. If no one matches, returns people with
 * similar names. During a search, the filter `everybody` includes blocked people, and former subscribers on any site.
 */
export async function searchPeople(query: PeopleQuery, visitCounts: Prisma.Sql): Promise<PeoplePage> {
  const { search, show } = query
  const among = search && show === 'everybody' ? Prisma.sql`true` : filterConditions[show]
  const read = (matches: Prisma.Sql) => readPeoplePage(Prisma.sql`${among} AND ${matches}`, query, visitCounts)
  const [exact, counts, unconfirmed, erasedBlocked] = await Promise.all([
    read(personMatchesSql(Prisma.sql`p`, search, Prisma.sql`array_to_string(p."tags", ' ')`)),
    countPeopleByFilter(),
    countUnconfirmedSubscribers(),
    countErasedBlocked(),
  ])
  const listed = search && exact.found === 0 ? await read(hasSimilarNameSql(Prisma.sql`p`, search)) : exact
  return { ...listed, similar: listed.found > exact.found, counts, unconfirmed, erasedBlocked }
}

/** What the list is sorted by before the name, lowest first. */
function rankSql(sort: PeopleSort | undefined, since: Prisma.Sql): Prisma.Sql {
  if (sort === 'newest') return Prisma.sql`now() - ${since}`
  return sort === 'came' ? Prisma.sql`-coalesce(c."came", 0)` : Prisma.sql`"role" <> 'organizer'`
}

/**
 * Counts and lists in one statement, because comparing names is slow. It reads a person's other columns only after sorting,
 * which is three times faster for a long list. A page number beyond the end returns the last page.
 */
async function readPeoplePage(
  condition: Prisma.Sql,
  { show, sort, page: wanted }: PeopleQuery,
  visitCounts: Prisma.Sql,
): Promise<Pick<PeoplePage, 'people' | 'page' | 'pages' | 'found'>> {
  const since = showsSubscriptions(show) ? Prisma.sql`coalesce("endedAt", "confirmedAt")` : Prisma.sql`"createdAt"`
  const order = Prisma.sql`"rank", ${alphabeticalSql('"label"')}, "email"`
  // Only this order needs everyone's visits. The others count them for one page.
  const allVisits = sort === 'came' ? Prisma.sql`LEFT JOIN ${visitCounts} c ON c."personId" = "id"` : Prisma.empty
  const onPage = peopleSql(
    Prisma.sql`page LEFT JOIN "Person" p USING ("email") LEFT JOIN "Subscription" s USING ("email")`,
  )

  const people = await db().$queryRaw<(ListedPerson & { found: number })[]>`
    WITH matches AS (
      SELECT ${rankSql(sort, since)} AS "rank", coalesce(nullif("name", ''), "email") AS "label", "email"
        FROM ${allPeopleSql} ${allVisits} WHERE ${condition}),
    total AS (SELECT count(*)::int AS "found" FROM matches),
    page AS (SELECT * FROM matches ORDER BY ${order}
      LIMIT ${pageSize} OFFSET (SELECT least(${wanted - 1}::bigint, ("found" - 1) / ${pageSize}::int) * ${pageSize}::int FROM total))
    SELECT "id", "name", "email", "role", ${since} AS "since", "nameHidden", "tags", "subscribed", "source", "importedFrom",
           "undeliverable", "removedAt" IS NOT NULL AS "blocked", (SELECT "found" FROM total),
           coalesce((SELECT c."came" FROM ${visitCounts} c WHERE c."personId" = p."id"), 0) AS "came"
      FROM page JOIN ${onPage} USING ("email") ORDER BY ${order}`

  const found = people[0]?.found ?? 0
  const { page, pages } = pageOf(found, wanted, pageSize)
  return { people, page, pages, found }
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

const maxSuggestions = 20

const hasNameSql = Prisma.sql`${filterConditions.everybody} AND p."name" <> ''`

/** The first people with a name whose name or address has the typed words, in alphabetical order. */
export async function suggestNamedPeople(typed: string): Promise<SuggestedPerson[]> {
  return db().$queryRaw`
    SELECT p."name", p."email" FROM ${allPeopleSql} WHERE ${hasNameSql} AND ${personMatchesSql(Prisma.sql`p`, typed)}
     ORDER BY ${alphabeticalSql('p."name"')}, p."email" LIMIT ${maxSuggestions}`
}

/** The people with one of these addresses who have a name. */
export async function listNamedPeople(emails: readonly string[]): Promise<SuggestedPerson[]> {
  return db().$queryRaw`
    SELECT p."name", p."email" FROM ${allPeopleSql} WHERE ${hasNameSql} AND p."email" = ANY(${emails}::text[])`
}
