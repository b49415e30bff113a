import { rowsOfAuthor, rowsOfParticipant } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import type { LineView, TopicView } from './schemas.ts'

// Under the Chatham House Rule, the view that participants share names no authors. These functions tell each
// participant which items are their own, so that they can still edit them.

/** The ids of a participant's lines and of topics they offered to introduce. Empty without the Chatham House Rule. */
export function ownChathamHouseItemIds({ settings, lines, topics }: Board, participantId: Id): Id[] {
  if (!settings.chathamHouse) return []

  const own = [...rowsOfAuthor(lines, participantId), ...rowsOfParticipant(topics, 'introducerId', participantId)]
  return own.map(({ id }) => id)
}

/** Adds the viewer's id to their own lines and introductions, and their withheld lines. For their browser only, never for exports. */
export function withOwnAuthorship<View extends { lines: LineView[]; topics: TopicView[] }>(
  shared: View,
  me: { id: Id; unnamed?: Id[]; lines?: LineView[] } | null,
): View {
  const view = me?.lines && shared.lines.length === 0 ? { ...shared, lines: me.lines } : shared
  if (!me?.unnamed) return view
  const own = new Set(me.unnamed)
  const lines = view.lines.map((line) => (own.has(line.id) ? { ...line, authorId: me.id } : line))
  const topics = view.topics.map((topic) => {
    const { introduced, ...rest } = topic
    const offered = [topic, ...(topic.merged ?? [])].some(({ id }) => own.has(id))
    return introduced && offered ? { ...rest, introducerId: me.id } : topic
  })
  return { ...view, lines, topics }
}
