import type { Board, Settings, ThumbValue } from '#domains/board/model/state'
import { tableStateOf, thumbVoteAtTable } from '#domains/board/model/tables'
import { roomNames, roomTopics } from '#tests/support/board/full-room'
import { aBoard, act, by, type CommandDraft, minutes, noon, site } from '#tests/unit/board/boards'

/** Titles of the greatest length: common words, the widest letter without a space, and wide characters. */
export const longestTitles = [
  'What happens when nobody remembers why the cache was added, '.repeat(3).slice(0, 140),
  'W'.repeat(140),
  '会'.repeat(140),
]

const guest = (at: number) => `guest-${at}`
const topic = (at: number) => `topic-${at}`

/** The room's topics, numbered if there are more than twenty. */
export function someTitles(count: number): string[] {
  const { length } = roomTopics
  return Array.from({ length: count }, (_, at) => `${roomTopics[at % length]}${at < length ? '' : ` (${at})`}`)
}

/** Steps that fill a board with 17 guests and take it through an hour, all at the time `now`. */
export function wallBoards(now = noon) {
  const moderate = (board: Board, ...orders: CommandDraft[]) =>
    orders.reduce((next, order) => act(next, by('mo'), order, now), board)
  const guests = roomNames.slice(0, 17).map((name, at) => ({ id: guest(at), name }))

  function collecting(titles = roomTopics, settings: Partial<Settings> = {}): Board {
    const joined = guests.reduce(
      (board, { id, name }) => act(board, site, { type: 'join', participantId: id, personId: null, name }, now),
      aBoard(settings),
    )
    return moderate(
      joined,
      ...titles.map((title, at) => ({ type: 'propose', id: topic(at), title, details: '' }) as const),
    )
  }

  /** Each guest votes for one of the first five topics. */
  const voting = (board: Board) =>
    guests.reduce(
      (next, { id }, at) =>
        act(next, by(id), { type: 'vote', topicId: topic(at % Math.min(5, board.topics.size)) }, now),
      moderate(board, { type: 'set-phase', phase: 'voting' }),
    )

  /** The guests sit down at the tables in turn. */
  const split = (board: Board, count: number) =>
    guests.reduce(
      (next, { id }, at) => act(next, by(id), { type: 'sit', table: (at % count) + 1 }, now),
      moderate(board, { type: 'set-tables', count }),
    )

  /** Table 1 starts the first topic, table 2 the second, and so on. */
  const discussing = (board: Board, tables = 1) =>
    moderate(
      board,
      { type: 'set-phase', phase: 'discussing' },
      ...Array.from(
        { length: tables },
        (_, at) => ({ type: 'start-topic', id: `box-${at + 1}`, topicId: topic(at), table: at + 1 }) as const,
      ),
    )

  /** The first guests raise their hands, if their table has a topic. */
  const raised = (board: Board, count: number) =>
    guests.slice(0, count).reduce((next, { id }, at) => {
      const topicId = tableStateOf(board, (at % board.tableCount) + 1).current?.topicId
      return topicId ? act(next, by(id), { type: 'raise-hand', topicId, participantId: id }, now) : next
    }, board)

  /** Opens a table's thumb vote, in which its first guests vote. */
  function thumbs(board: Board, values: ThumbValue[], table = 1): Board {
    const timeboxId = tableStateOf(board, table).current?.timebox.id ?? ''
    const there = guests.filter((_, at) => (at % board.tableCount) + 1 === table)
    const ended = moderate(board, { type: 'end-timebox', timeboxId })
    const opened = act(
      ended,
      site,
      { type: 'time-up', timeboxId, endsAt: now, countedIds: there.map(({ id }) => id) },
      now,
    )
    return values.reduce(
      (next, value, at) => act(next, by(there[at]?.id ?? ''), { type: 'thumb', timeboxId, value }, now),
      opened,
    )
  }

  /** Closes a table's thumb vote. */
  function counted(board: Board, table = 1): Board {
    const { id: roundId = '', endsAt } = thumbVoteAtTable(board, table) ?? {}
    const end = endsAt ?? now + minutes(1)
    return { ...act(board, site, { type: 'round-up', roundId, endsAt: end }, end), lastAt: now }
  }

  /** Adds the first takeaway to the first topic, and so on. */
  const noted = (board: Board, texts: string[]) =>
    moderate(
      board,
      ...texts.map((text, at) => ({ type: 'add-line', topicId: topic(at), kind: 'takeaway', text }) as const),
    )

  /** Closes the board. Then the first guests add these takeaways. */
  const closed = (board: Board, takeaways: string[] = []) =>
    takeaways.reduce(
      (next, text, at) => act(next, by(guest(at)), { type: 'set-takeaway', text }, now),
      moderate(board, { type: 'set-phase', phase: 'closed' }),
    )

  return { moderate, collecting, voting, split, discussing, raised, thumbs, counted, noted, closed }
}
