import { type Board, type Current, findLine, hasRun, type Id, type Instant } from '#domains/board/model/state'
import { runningTopicsOf } from '#domains/board/model/tables'
import { minuteMs } from '#lib/time/lengths'
import { actsSinceStartOver } from './start-over.ts'

// When a topic that has started doesn't count as discussed.

const UNTOUCHED_MS = minuteMs
/** A board without notes may be only a trial until a topic has run this long. */
const REAL_DISCUSSION_MS = 2 * minuteMs

type LogEntry = { id: Id; kind: string; target: Id | null; at: Instant; undone?: boolean }

/** What has happened to the topics so far. The server takes it from the board, the browser from its view. */
export type Progress = {
  topics: readonly { id: Id; spentMs: number }[]
  running: readonly Current[]
  /** The notes of a merged topic are under the topic that it was merged into. */
  lines: readonly { topicId: Id; authorId?: Id }[]
  rounds: readonly { topicId: Id }[]
  acts: readonly LogEntry[]
}

export function progressOfBoard(board: Board): Progress {
  const lines = [...board.lines.values()].flatMap(({ id, topicId, authorId }) =>
    topicId && findLine(board, id) ? { topicId: board.topics.get(topicId)?.mergedInto ?? topicId, authorId } : [],
  )
  return {
    topics: [...board.topics.values()].filter(({ status }) => status !== 'removed'),
    running: runningTopicsOf(board),
    lines,
    rounds: [...board.rounds.values()],
    acts: [...board.acts.values()],
  }
}

/** Whether this log entry ended one topic and started its `target`. */
export function isNextTopicEntry({ kind }: Pick<LogEntry, 'kind'>): boolean {
  return kind === 'next-topic' || kind === 'skip-topic'
}

/** Whether a running topic first started under a minute ago, pauses included, and has no note or thumb vote. */
export function isUntouched(progress: Progress, topicId: Id, now: Instant): boolean {
  const startedAt = firstStartOf(progress, topicId)
  if (startedAt === undefined || now - startedAt >= UNTOUCHED_MS) return false

  const hasRunLonger = progress.topics.some(
    (topic) => topic.id === topicId && timeSpentOn(progress, topic, now) >= UNTOUCHED_MS,
  )
  return !hasRunLonger && ![...progress.lines, ...progress.rounds].some((item) => item.topicId === topicId)
}

/** Whether the API's `keepUntouched` parks a topic. It does once any topic has a note or has run two minutes. */
export function parksUntouchedTopic(progress: Progress, now: Instant): boolean {
  return (
    progress.lines.length > 0 ||
    progress.topics.some((topic) => timeSpentOn(progress, topic, now) >= REAL_DISCUSSION_MS)
  )
}

/** Whether a topic counts as reached in the notes: it was finished, or it has run and has a visible note. */
export function wasReached(
  topic: { discussedOrder: number | null; spentMs: number },
  hasVisibleNote: boolean,
): boolean {
  return topic.discussedOrder !== null || (hasRun(topic) && hasVisibleNote)
}

/** Finished topics come first, in the order of discussion. */
export function placeInNotesOf({ discussedOrder }: { discussedOrder: number | null }): number {
  return discussedOrder ?? Number.MAX_SAFE_INTEGER
}

/** Whether withdrawing a topic would delete what others wrote in its discussion. */
export function isKeptForNotes(
  { topics, lines }: Pick<Progress, 'topics' | 'lines'>,
  topicId: Id,
  authorId: Id | undefined,
): boolean {
  return (
    topics.some((topic) => topic.id === topicId && hasRun(topic)) &&
    lines.some((line) => line.topicId === topicId && line.authorId !== authorId)
  )
}

/** Ignores starts that were taken back, by Undo, by going back to an earlier phase, or by starting over. */
function firstStartOf({ acts }: Progress, topicId: Id): Instant | undefined {
  const done = actsSinceStartOver(acts).filter(({ undone }) => !undone)
  const wentBack = done.findLastIndex(({ kind }) => kind === 'phase-voting' || kind === 'phase-collecting')
  const starts = done.slice(wentBack + 1).filter((entry) => entry.kind === 'start-topic' || isNextTopicEntry(entry))
  return starts.find(({ target }) => target === topicId)?.at
}

function timeSpentOn({ running }: Progress, { id, spentMs }: Progress['topics'][number], now: Instant): number {
  const since = running.find(({ topicId }) => topicId === id)?.clockStartedAt ?? now
  return spentMs + now - since
}
