import { db, type Tx } from '#lib/db/client'

const maxShown = 30

/** The published topics of talks that no one has planned yet, latest first. */
export async function listRequestedTalkTopics(): Promise<string[]> {
  const rows = await db().offer.findMany({
    where: {
      publicTopic: { not: null },
      confirmedAt: { not: null },
      OR: [{ state: 'new' }, { state: 'answered', planned: false }],
    },
    select: { publicTopic: true },
    orderBy: [{ confirmedAt: 'desc' }, { id: 'asc' }],
    take: maxShown,
  })
  return [...new Set(rows.flatMap(({ publicTopic }) => publicTopic ?? []))]
}

export async function setPublicTopic(tx: Tx, id: string, publicTopic: string | null): Promise<void> {
  await tx.offer.update({ where: { id }, data: { publicTopic } })
}
