import type { BoardView, Me } from './view.ts'

/** Fills in the viewer's secret topics, which the shared view hides. Other topics keep their object reference. */
export function withOwnSecretTopics<V extends Pick<BoardView, 'topics'>>(view: V, me: Pick<Me, 'secrets'> | null): V {
  if (!me?.secrets) return view
  const own = new Map(me.secrets.map((topic) => [topic.id, topic]))
  const withOwnText = <T extends { id: string }>(topic: T): T =>
    'hidden' in topic ? topic : { ...topic, ...own.get(topic.id) }
  const topics = view.topics.map((topic) => {
    const merged = topic.merged?.some(({ id }) => own.has(id)) && { merged: topic.merged.map(withOwnText) }
    if (!merged && !own.has(topic.id)) return topic
    const { secret: _unread, ...read } = withOwnText(topic)
    return { ...read, ...merged }
  })
  return { ...view, topics }
}
