import type { Root } from 'hast'
import type { Tx } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { asPrismaJson } from '#lib/db/json'
import type { Rendered } from '#lib/markdown/render'
import { numberedSlug } from '#lib/text/slugs'
import { lockLibrary } from './store.ts'
import {
  countWords,
  type EntryForEditor,
  type EntryItem,
  type EntrySource,
  type EntryView,
  isEntryKind,
} from './view-library-page.ts'

const itemColumns = {
  id: true,
  slug: true,
  kind: true,
  title: true,
  description: true,
  author: true,
  day: true,
  words: true,
  status: true,
  formerTitles: true,
} as const satisfies Prisma.EntrySelect

type ItemRow = Prisma.EntryGetPayload<{ select: typeof itemColumns }>

const toItem = (row: ItemRow): EntryItem => ({ ...row, kind: isEntryKind(row.kind) ? row.kind : 'article' })

/** Up to 500 library pages without their text, latest first. */
export async function listEntries(tx: Tx, drafts: boolean): Promise<EntryItem[]> {
  const rows = await tx.entry.findMany({
    ...(!drafts && { where: { status: 'published' } }),
    select: itemColumns,
    orderBy: [{ day: 'desc' }, { slug: 'asc' }],
    take: 500,
  })
  return rows.map(toItem)
}

export async function readEntry(
  tx: Tx,
  which: { slug: string } | { id: string },
): Promise<(EntryForEditor & { updatedAt: Date }) | null> {
  const row = await tx.entry.findUnique({ where: which })
  if (!row) return null
  const { id, slug, title, description, author, day, words, status, formerTitles, markdown, revision, updatedAt } = row
  return {
    ...toItem({ id, slug, kind: row.kind, title, description, author, day, words, status, formerTitles }),
    markdown,
    tree: row.tree as unknown as Root,
    sources: row.sources as unknown as EntrySource[],
    ideas: row.ideas as unknown as string[],
    tags: row.tags,
    startHere: row.startHere,
    revision,
    updatedAt,
  }
}

/** Locks a library page's row until commit, if it exists. */
export async function lockEntry(tx: Tx, id: string): Promise<void> {
  await tx.$queryRaw`SELECT 1 FROM "Entry" WHERE "id" = ${id}::uuid FOR NO KEY UPDATE`
}

/** The columns of a library page that organizers edit. */
export type EntryText = Pick<
  EntryForEditor,
  'kind' | 'title' | 'description' | 'author' | 'day' | 'sources' | 'ideas' | 'tags'
> & { text: Rendered; placeholderDay?: string | null; startHere?: boolean }

const toColumns = ({ text, sources, ideas, ...rest }: EntryText) => ({
  ...rest,
  sources: asPrismaJson(sources),
  ideas: asPrismaJson(ideas),
  markdown: text.markdown,
  tree: asPrismaJson(text.tree),
  words: Math.round(countWords(text.tree)),
})

/** Adds a library page. Returns false if its slug is taken. */
export async function createEntry(
  tx: Tx,
  entry: EntryText & { id: string; slug: string; formerTitles?: string[]; publishedAt: Date | null },
): Promise<boolean> {
  const { id, slug, publishedAt, ...content } = entry
  const status = publishedAt ? ('published' as const) : ('draft' as const)
  const made = await tx.entry.createMany({
    data: [{ id, slug, status, publishedAt, ...toColumns(content) }],
    skipDuplicates: true,
  })
  return made.count === 1
}

/** Whether a library page is or ever was public. */
export async function wasPublished(tx: Tx, id: string): Promise<boolean> {
  return (await tx.entry.count({ where: { id, publishedAt: { not: null } } })) === 1
}

/** The requested slug, with a numeric suffix if another library page has it. Locks the library until commit. */
export async function findFreeEntrySlug(tx: Tx, id: string, wanted: string): Promise<string> {
  await lockLibrary(tx)
  for (let attempt = 1; ; attempt++) {
    const slug = numberedSlug(wanted, attempt)
    if ((await tx.entry.count({ where: { slug, id: { not: id } } })) === 0) return slug
  }
}

/** Unpublishes a library page, without checking its revision. Returns false if it was not published. */
export async function markLibraryPageUnpublished(tx: Tx, id: string, now: Date): Promise<boolean> {
  const data = { status: 'draft', revision: { increment: 1 }, updatedAt: now } as const
  return (await tx.entry.updateMany({ where: { id, status: 'published' }, data })).count === 1
}

export type EntryChange = {
  content: EntryText
  slug?: string
  formerTitles?: string[]
  status?: 'draft' | 'published'
  publishedAt?: Date
  now: Date
}

/** Saves a library page. Saves nothing and returns false if the page has changed since `revision`. */
export async function updateEntry(tx: Tx, id: string, revision: number, change: EntryChange): Promise<boolean> {
  const { content, slug, formerTitles, status, publishedAt, now } = change
  const saved = await tx.entry.updateMany({
    where: { id, revision },
    data: {
      ...toColumns(content),
      ...(slug && { slug }),
      ...(formerTitles && { formerTitles }),
      ...(status && { status }),
      ...(publishedAt && { publishedAt }),
      revision: { increment: 1 },
      updatedAt: now,
    },
  })
  return saved.count === 1
}

export async function readAdjacentEntries(
  tx: Tx,
  { day, slug }: { day: string; slug: string },
): Promise<Pick<EntryView, 'newer' | 'older'>> {
  const select = { slug: true, title: true } as const
  const [newer, older] = await Promise.all([
    tx.entry.findFirst({
      where: { status: 'published', day: { gte: day }, NOT: { day, slug: { gte: slug } } },
      orderBy: [{ day: 'asc' }, { slug: 'desc' }],
      select,
    }),
    tx.entry.findFirst({
      where: { status: 'published', day: { lte: day }, NOT: { day, slug: { lte: slug } } },
      orderBy: [{ day: 'desc' }, { slug: 'asc' }],
      select,
    }),
  ])
  return { newer, older }
}
