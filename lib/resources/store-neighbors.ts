import type { Tx } from '../db/client.ts'
import type { EntryView } from './view-entry.ts'

/** The published entries before and after one, in the order of the library. */
export async function readNeighbours(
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
