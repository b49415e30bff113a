import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { hasTooFewTopics } from '#components/board/voting/possible-votes.ts'
import type { Id } from '#domains/board/model/state'
import type { ActView } from '#domains/board/view/moderator-log'
import type { BoardView, Me, TopicView } from '#domains/board/view/view'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** Absences shorter than this get no "While you were away" notice. */
const minAbsenceMs = 20_000
const maxLines = 3

/** The part of a view needed to tell later what has changed. */
export type SeenView = Pick<BoardView, 'phase' | 'cancelled'> & {
  topics: readonly (Pick<TopicView, 'id' | 'status'> & { merged?: readonly { id: Id }[] })[]
  lines: readonly { id: Id }[]
  /** The moderator log entries. */
  acts: readonly Pick<ActView, 'id' | 'kind'>[]
}

export type LastSeen = { view: SeenView; at: number }

/** One line of "While you were away". It is shown as long as `isStillTrue` returns true. */
export type MissedLine = { text: string; isStillTrue(view: BoardView, me: Me | null): boolean }

/** "While you were away": up to three lines, most important first. They disappear once the phase changes. */
export function summarizeMissedChanges(before: SeenView, after: BoardView): MissedLine[] {
  const lines = [
    describePhaseChange,
    describeVoteReset,
    describeDiscussedTopics,
    describeNewNotes,
    describeNewTopics,
  ].flatMap((line) => line(before, after) ?? [])
  return lines.slice(0, maxLines).map(({ text, isStillTrue }) => ({
    text,
    isStillTrue: (view, me) =>
      view.phase === after.phase && view.cancelled === after.cancelled && isStillTrue(view, me),
  }))
}

const phaseTexts = perLanguage(() => ({
  collecting: t('The board went back to collecting topics.'),
  voting: t('Voting started.'),
  discussing: t('The discussion started.'),
  closed: t('The closing round started.'),
}))

function describePhaseChange(before: SeenView, after: BoardView): MissedLine | null {
  if (!before.cancelled && after.cancelled) return { text: t('This event was canceled.'), isStillTrue: () => true }
  return before.phase === after.phase ? null : { text: phaseTexts()[after.phase], isStillTrue: () => true }
}

/** Whether votes were reset between two versions of the log, and not restored by Undo. */
export function votesWereReset(before: SeenView['acts'], after: readonly ActView[]): boolean {
  const known = new Set(before.map(({ id }) => id))
  return after.some(({ id, kind, undone }) => kind === 'fresh-ballots' && !undone && !known.has(id))
}

function describeVoteReset(before: SeenView, { acts, voting, settings, topics }: BoardView): MissedLine | null {
  if (!votesWereReset(before.acts, acts)) return null
  const isStillReset = (view: BoardView) => votesWereReset(before.acts, view.acts)
  if (!voting) return { text: t('Votes were reset.'), isStillTrue: isStillReset }
  const { votesEach } = settings
  return {
    text: hasTooFewTopics({ topics, settings })
      ? t('Votes were reset.')
      : t('Votes were reset. You have {count, plural, one {# new vote} other {# new votes}}.', { count: votesEach }),
    isStillTrue: (view, me) => isStillReset(view) && view.voting && (me?.votesLeft ?? votesEach) === votesEach,
  }
}

/** The line about discussed topics, such as "“Tea” and 2 more topics were discussed. Now it’s “Naps”." */
function describeDiscussedTopics(before: SeenView, after: BoardView): MissedLine | null {
  const was = new Map(before.topics.map(({ id, status }) => [id, status]))
  const changedTo = (to: TopicView['status']) =>
    after.topics.filter(({ id, status }) => status === to && was.get(id) !== to)
  const done = changedTo('discussed')
  const now = changedTo('discussing').find(({ id }) => id === after.current?.topicId)
  const text = [
    done[0] && discussedText(done[0], done.length - 1),
    now && t('Now it’s “{title}”.', { title: bidiIsolate(now.title) }),
  ]
    .filter(Boolean)
    .join(' ')
  const mentioned = now ? [...done, now] : done
  const isStillTrue = ({ topics }: BoardView) =>
    mentioned.every(({ id, status }) => topics.some((topic) => topic.id === id && topic.status === status))
  return text ? { text, isStillTrue } : null
}

function discussedText(first: TopicView, more: number): string {
  const title = bidiIsolate(first.title)
  return more === 0
    ? t('“{title}” was discussed.', { title })
    : t('“{title}” and {more, plural, one {# more topic} other {# more topics}} were discussed.', { title, more })
}

function proposedText(first: TopicView, more: number): string {
  const title = bidiIsolate(first.title)
  return more === 0
    ? t('“{title}” was proposed.', { title })
    : t('“{title}” and {more, plural, one {# more topic} other {# more topics}} were proposed.', { title, more })
}

/** The line about new notes. It counts decisions, actions and takeaways or, if there are none, all new notes. */
function describeNewNotes(before: SeenView, after: BoardView): MissedLine | null {
  const known = new Set(before.lines.map(({ id }) => id))
  const added = after.lines.filter(({ id }) => !known.has(id))
  if (added.length === 0) return null
  const count = (kind: string) => added.filter((line) => line.kind === kind).length
  const [decisions, actions, takeaways] = [count('decision'), count('action'), count('takeaway')]
  const agreed = [
    decisions && t('{count, plural, one {# decision} other {# decisions}}', { count: decisions }),
    actions && t('{count, plural, one {# action} other {# actions}}', { count: actions }),
    takeaways && t('{count, plural, one {# takeaway} other {# takeaways}}', { count: takeaways }),
  ].filter(Boolean)
  const plain = t('{count, plural, one {# note was added.} other {# notes were added.}}', { count: added.length })
  return {
    text: agreed.length > 0 ? t('New in the notes: {list}.', { list: agreed.join(', ') }) : plain,
    isStillTrue: ({ lines }) => isItemVisibilityUnchanged(added, lines),
  }
}

function describeNewTopics(before: SeenView, after: BoardView): MissedLine | null {
  const known = new Set(before.topics.flatMap(({ id, merged = [] }) => [id, ...merged.map((other) => other.id)]))
  const added = after.topics.filter(({ id, secret, hidden }) => !known.has(id) && !secret && !hidden)
  return added[0]
    ? {
        text: proposedText(added[0], added.length - 1),
        isStillTrue: ({ topics }) => isItemVisibilityUnchanged(added, topics),
      }
    : null
}

type Item = { id: Id; hidden?: true }

/** Whether none of the `mentioned` topics or notes has since been removed, hidden or unhidden. */
function isItemVisibilityUnchanged(mentioned: readonly Item[], now: readonly Item[]): boolean {
  const hiddenNow = new Map(now.map(({ id, hidden }) => [id, hidden === true]))
  return mentioned.every(({ id, hidden = false }) => hiddenNow.get(id) === hidden)
}

export type DisconnectionTracker = ReturnType<typeof createDisconnectionTracker>

/** Tracks the periods in which the stream was disconnected or the device slept, and reports what the user missed. */
export function createDisconnectionTracker(onMissed: (lines: MissedLine[]) => void, now: () => number = Date.now) {
  let lastFrameAt = now()
  let lastSeen: LastSeen | null = null
  return {
    /** Restores what the user last saw before a reload of this tab. The time since then counts as an absence. */
    resume(earlier: LastSeen | null): void {
      lastSeen ??= earlier
    },
    /** Returns the state to store if the user leaves the page now. */
    seen: (view: BoardView): LastSeen => lastSeen ?? { view, at: now() },
    /** Records the start of a disconnected period. Call it when the connection is lost. */
    open(view: BoardView): void {
      lastSeen ??= { view, at: lastFrameAt }
    },
    /** Records the time of the latest stream message, which is when a disconnection is assumed to have started. */
    recordFrame(): void {
      if (!lastSeen) lastFrameAt = now()
    },
    /** Ends the disconnected period and reports what the user missed. Call it when the view is up to date again. */
    close(view: BoardView): void {
      const gap = lastSeen
      lastSeen = null
      const away = gap ? now() - gap.at : 0
      lastFrameAt = now()
      const lines = gap && away >= minAbsenceMs ? summarizeMissedChanges(gap.view, view) : []
      // Skip an empty report, since it would replace a still unread notice about an earlier disconnection.
      if (lines.length > 0) onMissed(lines)
    },
  }
}
