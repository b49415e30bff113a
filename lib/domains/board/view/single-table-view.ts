import { t } from '#lib/translation/t'
import type { BoardView, TopicView } from './view.ts'

// The board's components assume a single table. These functions turn the view of a split room into that of one table.

/** The view with one table's topic, timer, thumb vote, speaker and hands; unchanged if there is no such table. */
export function viewForTable(view: BoardView, number: number): BoardView {
  const table = view.tables?.[number - 1]
  if (!table) return view
  const { current, round, speakerId, hands } = table
  const people = view.people.map((person) => {
    const { hand, ...rest } = person
    return hand && (person.table ?? 1) !== number ? rest : person
  })
  const boardWideAct = view.acts.find(({ id, table: at }) => id === view.undoable && !at)
  const undoable = table.undoable ?? boardWideAct?.id ?? null
  return { ...view, current, round, speakerId, undoable, people, counts: { ...view.counts, hands } }
}

/** Marks the open topics that wait in other tables' queues, and sorts them after this table's own. */
export function sortTopicsForTable(view: BoardView, number: number): BoardView {
  if (!view.tables) return view
  const marked = view.topics.map(
    (topic): TopicView => (topic.queue && topic.queue !== number ? { ...topic, elsewhere: topic.queue } : topic),
  )
  const spareId = view.phase === 'discussing' && spareTopicFor(view, number)?.id
  const sortGroupOf = ({ id, status, elsewhere }: TopicView) => {
    if (status !== 'open') return 2
    return elsewhere && id !== spareId ? 1 : 0
  }
  return { ...view, topics: marked.toSorted((a, b) => sortGroupOf(a) - sortGroupOf(b)) }
}

/**
 * The topic to offer a table whose own queue is empty: one that no other table is about to start. Several such tables
 * each get a different topic, and tables with people choose first. Undefined if the table needs none, or none is left.
 */
function spareTopicFor({ topics, tables = [] }: BoardView, number: number): TopicView | undefined {
  const open = topics.filter(({ status, hidden }) => status === 'open' && !hidden)
  const idle = tables.filter(({ current }) => !current).sort((a, b) => Math.sign(b.people) - Math.sign(a.people))
  const firstTopics = idle.map((table) => open.find(({ queue }) => queue === table.number))
  const turn = idle.filter((_, at) => !firstTopics[at]).findIndex((table) => table.number === number)
  return open.filter((topic) => !firstTopics.includes(topic))[turn]
}

/** “Table 4”, or “Table 4: Online” if it has a name. */
export function tableLabelOf({ tableNames }: Pick<BoardView, 'tableNames'>, number: number): string {
  const name = tableNames?.[number - 1]
  return name ? t('Table {table}: {name}', { table: number, name }) : t('Table {table}', { table: number })
}
