import { authorsAreHidden, closingRoundTitle, isHiddenUntilVoting } from '#domains/board/model/state'
import { withOwnSecretTopics } from '#domains/board/view/fill-in-own-secret-topics'
import { maskIfHidden } from '#domains/board/view/hidden-texts'
import type { BoardView, Me, TopicView } from '#domains/board/view/view'
import { buildNotesDraftMarkdown, type DraftTopic } from '#domains/notes/text/rules'
import { draftHeadingOf } from '#domains/notes/text/rules-headings'
import { escapeMarkdown } from '#lib/markdown/escape'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { toSpreadsheetSafeCsv } from './rules-csv.ts'
import type { BoardCopy, TopicCopy } from './schema.ts'

type VisibleBoard = Pick<
  BoardView,
  'stage' | 'phase' | 'settings' | 'topics' | 'lines' | 'closing' | 'people' | 'tableNames'
> & {
  me: Pick<Me, 'topics' | 'votes' | 'secrets'> | null
}

/** Converts a board to its export format. Hidden content is left out even for moderators, since files get shared. */
export function exportedBoardOf(seen: VisibleBoard, event: BoardCopy['event']): BoardCopy {
  const names = new Map(
    seen.people.map((person) => [person.id, maskIfHidden(person, person.hidden === true, false).name]),
  )
  const nameOf = (id: string | undefined) => names.get(id ?? '') || null
  const lines = Map.groupBy(seen.lines, ({ topicId }) => topicId)
  const own = new Set(seen.me?.topics)
  const readable = withOwnSecretTopics(seen, seen.me).topics.filter(
    (topic) => !topic.secret && (own.has(topic.id) || !isHiddenUntilVoting(seen, topic)),
  )
  const unnamed = authorsAreHidden(seen)
  const topics = readable.flatMap((one): TopicCopy[] => {
    const topic = maskIfHidden(one, one.hidden === true, false)
    const under = (lines.get(topic.id) ?? []).map((line) => {
      const { kind, text, authorId, ownerId, due } = maskIfHidden(line, line.hidden === true, false)
      return { kind, text, by: nameOf(authorId), owner: nameOf(ownerId), due: due ?? null }
    })
    const merged = (topic.merged ?? []).map((other) =>
      exportedMergedTopicOf(maskIfHidden(other, 'hidden' in other, false), topic),
    )
    const named = { proposedBy: unnamed ? null : nameOf(topic.authorId), introducedBy: nameOf(topic.introducerId) }
    const tableName = seen.tableNames?.[(topic.table ?? 0) - 1]
    const table = { ...(topic.table && { table: topic.table }), ...(tableName && { tableName }) }
    return [{ ...exportedTopicOf(topic, seen.me), ...named, ...table, lines: under }, ...merged]
  })
  const closing = seen.closing?.map((line) => ({
    text: maskIfHidden(line, line.hidden === true, false).text,
    by: nameOf(line.authorId),
  }))
  return { event, phase: seen.phase, topics, ...(closing && { closing }) }
}

function exportedTopicOf(
  topic: TopicView,
  me: VisibleBoard['me'],
): Omit<TopicCopy, 'proposedBy' | 'introducedBy' | 'lines'> {
  const { id, title, details, anonymous, votes, status, discussedOrder, spentMs, continued } = topic
  return {
    title,
    details,
    anonymous: anonymous === true,
    votes: votes ?? null,
    yourVotes: me?.votes.filter((topicId) => topicId === id).length ?? 0,
    status: status === 'removed' ? 'open' : status,
    order: discussedOrder,
    minutes: Math.round(spentMs / 6_000) / 10,
    extensions: continued,
    mergedInto: null,
  }
}

const exportedMergedTopicOf = ({ title }: { title: string }, into: TopicView): TopicCopy => ({
  ...{
    title,
    details: '',
    proposedBy: null,
    introducedBy: null,
    anonymous: false,
    votes: null,
    yourVotes: 0,
    status: 'merged',
  },
  ...{ order: null, minutes: 0, extensions: 0, mergedInto: into.title, lines: [] },
})

const columnByLineKind = {
  note: 'notes',
  takeaway: 'takeaways',
  decision: 'decisions',
  action: 'actions',
  link: 'links',
} as const

/** A board as CSV, with one row per topic. The takeaways of the closing round go in an extra last row. */
export function boardToCsv({ topics, closing }: BoardCopy): string {
  const rows = topics.map((topic) => {
    const of = Object.entries(columnByLineKind).map(([kind, column]) => {
      const texts = topic.lines.filter((line) => line.kind === kind).map(formatNoteWithOwnerAndDate)
      return [column, texts.join('\n')]
    })
    return {
      topic: topic.title,
      details: topic.details,
      'proposed by': topic.anonymous ? 'anonymous' : topic.proposedBy,
      votes: topic.votes,
      status: topic.status,
      order: topic.order,
      minutes: topic.minutes,
      extensions: topic.extensions,
      ...Object.fromEntries(of),
      'merged into': topic.mergedInto,
      'introduced by': topic.introducedBy,
      table: topic.table ?? null,
      'table name': topic.tableName ?? null,
    }
  })
  const last = closing ? [{ details: closingRoundTitle(), takeaways: closing.map(({ text }) => text).join('\n') }] : []
  const wasSplit = topics.some(({ table }) => table)
  return toSpreadsheetSafeCsv([...rows, ...last], wasSplit ? [...columns, ...tableColumns] : columns)
}

// Not translated: CSV columns.
const columns = [
  ...['topic', 'details', 'proposed by', 'votes', 'status', 'order', 'minutes', 'extensions'],
  ...[...Object.values(columnByLineKind), 'merged into', 'introduced by'],
]
// Not translated: CSV columns.
const tableColumns = ['table', 'table name']

/** A note with its owner and due date, such as "Measure it (Ana, 2026-12-01)". */
function formatNoteWithOwnerAndDate({ text, owner, due }: TopicCopy['lines'][number]): string {
  const who = [owner, due].filter(Boolean).join(', ')
  return who ? `${text} (${who})` : text
}

/** A board as Markdown under the event's title, in the format of the meeting notes that are drafted from a board. */
export function boardToMarkdown({ event, phase, topics, closing = [] }: BoardCopy): string {
  const drafts: DraftTopic[] = []
  for (const topic of topics) {
    const last = drafts.at(-1)
    if (topic.mergedInto === null) drafts.push(toMeetingNotesTopic(topic))
    else if (last) last.merged = [...(last.merged ?? []), topic.title]
  }
  const left = phase === 'closed' ? draftHeadingOf('notReached') : t('Not discussed yet')
  const head = `# ${escapeMarkdown(event.title)}\n\n${event.date}, <${event.address}>\n${tableNamesMarkdownOf(topics)}`
  const body = buildNotesDraftMarkdown(
    drafts,
    { longest: Number.POSITIVE_INFINITY, links: true, left, zeroVotes: true },
    closing.map(({ text }) => text),
  )
  return body ? `${head}\n${body}` : head
}

/** A list of the named tables, since each topic gives only its table's number. Empty if none has a name. */
function tableNamesMarkdownOf(topics: readonly TopicCopy[]): string {
  const named = topics.filter(({ tableName }) => tableName).toSorted((a, b) => (a.table ?? 0) - (b.table ?? 0))
  const items = new Set(
    named.map(
      ({ table = 0, tableName = '' }) =>
        `- ${t('Table {table}: {name}', { table, name: escapeMarkdown(tableName) })}\n`,
    ),
  )
  return items.size > 0 ? `\n${[...items].join('')}` : ''
}

function toMeetingNotesTopic({ title, details, votes, minutes, order, table, lines }: TopicCopy): DraftTopic {
  return {
    title,
    questions: details ? [details] : [],
    votes,
    spentMs: minutes * minuteMs,
    discussedOrder: order,
    ...(table && { table }),
    lines: lines.map(({ kind, text, owner, due }) => ({ kind, text, ...(owner && { owner }), ...(due && { due }) })),
  }
}
