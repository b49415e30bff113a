import type { Board, Id } from '#lib/board/model/state'
import type { LineView, TopicView } from './schemas.ts'

// Under the Chatham House Rule, the view that participants share names no authors. These functions tell each
// participant which items are their own, so that they can still edit them.

/** The ids of a participant's lines and of topics they offered to introduce. Empty without the Chatham House Rule. */
export function ownChathamHouseItemIds({ settings, lines, topics }: Board, participantId: Id): Id[] {
  if (!settings.chathamHouse) return []
  return [
    ...rowIdsOfParticipant(lines, 'authorId', participantId),
    ...rowIdsOfParticipant(topics, 'introducerId', participantId),
  ]
}

// The rows' ids by participant, cached per board state, since they are looked up for every connected client.
const cache = new WeakMap<object, Map<unknown, Id[]>>()

function rowIdsOfParticipant<T extends { id: Id }>(rows: ReadonlyMap<Id, T>, field: keyof T, participantId: Id): Id[] {
  let groups = cache.get(rows)
  if (!groups) {
    // Not `Map.groupBy`: the practice board runs this in browsers, and Safari has it only since 17.4.
    groups = new Map()
    for (const row of rows.values()) {
      const ids = groups.get(row[field])
      if (ids) ids.push(row.id)
      else groups.set(row[field], [row.id])
    }
    cache.set(rows, groups)
  }
  return groups.get(participantId) ?? []
}

/** Adds the viewer's id to their own lines and introductions. For their browser only, never for exports. */
export function withOwnAuthorship<View extends { lines: LineView[]; topics: TopicView[] }>(
  view: View,
  me: { id: Id; unnamed?: Id[] } | null,
): View {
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
