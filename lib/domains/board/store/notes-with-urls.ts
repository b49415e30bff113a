import { closingRoundTitle, shownTitleOf } from '#domains/board/model/state'
import { publicEvents } from '#domains/events/rules-status'
import type { Tx } from '#lib/db/client'
import { urlMarkers } from '#lib/markdown/urls'

export type LineWithUrl = { kind: string; text: string; topic: string; event: { slug: string; title: string } }

/** Lines that may contain a URL, latest meetings first. Leaves out hidden and removed lines, and boards of drafts. */
export async function readLinesWithUrls(tx: Tx, limit: number): Promise<LineWithUrl[]> {
  const lines = await tx.line.findMany({
    where: {
      ...{ hidden: false, removed: false },
      OR: urlMarkers.map((contains) => ({ text: { contains } })),
      AND: { OR: [{ topicId: null }, { topic: { hidden: false, status: { not: 'removed' } } }] },
      board: { event: publicEvents },
    },
    select: {
      kind: true,
      text: true,
      topic: { select: { title: true, takenBack: true } },
      board: { select: { event: { select: { slug: true, title: true } } } },
    },
    orderBy: [{ board: { event: { startsAt: 'desc' } } }, { boardId: 'asc' }, { position: 'desc' }],
    take: limit,
  })
  return lines.map(({ kind, text, topic, board }) => ({
    kind,
    text,
    topic: topic ? shownTitleOf(topic) : closingRoundTitle(),
    event: board.event,
  }))
}
