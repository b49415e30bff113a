import { db, type Tx } from '../db/client.ts'
import { Prisma } from '../db/generated/client.ts'
import { isPersonLike, isPersonNamed } from '../search/store.ts'
import type { DeskPerson, PeoplePage, PeopleShown, PeopleWish } from './view-organizers.ts'

const pageSize = 50

const among: Record<PeopleShown, Prisma.PersonWhereInput> = {
  everybody: { removedAt: null },
  organizers: { removedAt: null, role: 'organizer' },
  removed: { removedAt: { not: null } },
}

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

const amongSql: Record<PeopleShown, Prisma.Sql> = {
  everybody: Prisma.sql`p."removedAt" IS NULL`,
  organizers: Prisma.sql`p."removedAt" IS NULL AND p."role" = 'organizer'`,
  removed: Prisma.sql`p."removedAt" IS NOT NULL`,
}

/**
 * A page of people whose name, email address or tags have the typed words, organizers first. If there are none, people with
 * similar names. Past the end: the last page.
 */
export async function searchPeople({ search, show, page: wanted }: PeopleWish): Promise<PeoplePage> {
  const count = (where: Prisma.PersonWhereInput) => db().person.count({ where })
  const [exact, everybody, organizers, removed] = await Promise.all([
    search ? findIds(show, isPersonNamed(Prisma.sql`p`, search, Prisma.sql`array_to_string(p."tags", ' ')`)) : null,
    count(among.everybody),
    count(among.organizers),
    count(among.removed),
  ])
  const isSimilar = exact?.length === 0
  const ids = isSimilar ? await findIds(show, isPersonLike(Prisma.sql`p`, search)) : exact
  const counts = { everybody, organizers, removed }
  const found = ids?.length ?? counts[show]
  const pages = Math.max(1, Math.ceil(found / pageSize))
  const page = Math.min(wanted, pages)
  const skip = (page - 1) * pageSize
  const people = await db().person.findMany({
    where: ids ? { id: { in: ids.slice(skip, skip + pageSize) } } : among[show],
    select: columns,
    orderBy: [{ role: 'desc' }, { name: 'asc' }, { id: 'asc' }],
    take: pageSize,
    skip: ids ? 0 : skip,
  })
  return { people, page, pages, found, similar: isSimilar && found > 0, counts }
}

/** The ids of people, in the order of the list. */
async function findIds(show: PeopleShown, condition: Prisma.Sql): Promise<string[]> {
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT p."id" FROM "Person" p WHERE ${amongSql[show]} AND ${condition} ORDER BY p."role" DESC, p."name", p."id"`
  return rows.map(({ id }) => id)
}

/** A person, who may be removed. */
export async function readDeskPerson(id: string): Promise<DeskPerson | null> {
  return db().person.findUnique({ where: { id }, select: columns })
}

/** Replaces a person’s tags. */
export async function saveTags(tx: Tx, personId: string, tags: string[]): Promise<void> {
  await tx.person.update({ where: { id: personId }, data: { tags } })
}
