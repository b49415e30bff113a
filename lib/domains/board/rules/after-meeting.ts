import type { RefusalCode } from '#domains/board/model/refusals'
import { hasRun, type Id, type Instant, type TopicStatus } from '#domains/board/model/state'
import { dayMs } from '#lib/time/lengths'
import { checkBoardCapacity, checkTextCapacity } from './limits.ts'
import type { Situation } from './rule-input-types.ts'
import { checkNotHidden } from './timebox.ts'

/** How long a meeting can be rated after its board closed, in ms. */
export const RATING_PERIOD_MS = 7 * dayMs

/** How long after closing people can add or change a note or a takeaway, in ms. */
export const CLOSING_ROUND_MS = dayMs

/** Whether a topic remains for the next meeting: it was not discussed, merged or removed. */
export function isUndiscussedTopic({ status }: { status: TopicStatus }): boolean {
  return status === 'open' || status === 'parked'
}

/** Whether a topic is running or was discussed. Only its title can change then. */
export function isStartedTopic(topic: { status: TopicStatus } | undefined): boolean {
  return topic?.status === 'discussing' || topic?.status === 'discussed'
}

export function editsOnlyTitle(command: { onlyTitle?: boolean }, topic: { status: TopicStatus } | undefined): boolean {
  return command.onlyTitle === true || isStartedTopic(topic)
}

type TopicText = { title?: string; details?: string }

/** The texts that `edit-topic` changes. The others stay. */
export function editedTextOf(
  command: TopicText & { onlyTitle?: boolean },
  topic: { status: TopicStatus } | undefined,
): TopicText {
  const { title, details } = command
  const changesDetails = details !== undefined && !editsOnlyTitle(command, topic)

  return { ...(title !== undefined && { title }), ...(changesDetails && { details }) }
}

export function countUndiscussedTopics(
  topics: readonly { status: TopicStatus; dropped?: boolean }[],
): Situation['leftovers'] {
  const stayed = { carried: 0, dropped: 0 }
  for (const topic of topics) if (isUndiscussedTopic(topic)) stayed[topic.dropped ? 'dropped' : 'carried'] += 1
  return stayed
}

type Closing = Pick<Situation, 'stage' | 'closedAt'>

function checkBoardClosedRecently(
  { stage, closedAt }: Closing,
  now: Instant,
  ms: number,
  late: RefusalCode,
): RefusalCode | null {
  if (stage !== 'closed') return 'not-closed'
  // A canceled meeting's board is shown as `closed` without a closing time. Such a board refuses the command.
  if (closedAt === null) return 'board-closed'
  return now - closedAt > ms ? late : null
}

export function checkRateMeeting(board: Closing, now: Instant): RefusalCode | null {
  return checkBoardClosedRecently(board, now, RATING_PERIOD_MS, 'rating-over')
}

export function checkClosingRoundOpen(board: Closing, now: Instant): RefusalCode | null {
  return checkBoardClosedRecently(board, now, CLOSING_ROUND_MS, 'closing-round-over')
}

/** A note from the last minute may arrive after the closing, so a board takes notes for as long as takeaways. */
export function checkTakesNotes(board: Closing, now: Instant): RefusalCode | null {
  return board.stage === 'closed' ? checkClosingRoundOpen(board, now) : null
}

export function checkSetTakeaway(situation: Situation, now: Instant): RefusalCode | null {
  const { me, shown } = situation
  const refused = checkClosingRoundOpen(situation, now)
  if (refused || !me) return refused
  if (me.takeaway) return checkChangeOwnTakeaway(situation) ?? checkTextCapacity(shown, me.guest)
  return checkRoomForLine(situation)
}

export function checkAddTopicTakeaway(situation: Situation, topicId: Id, now: Instant): RefusalCode | null {
  const refused = checkClosingRoundOpen(situation, now)
  if (refused) return refused

  const topic = situation.topic(topicId)
  if (!topic) return 'no-such-topic'
  // Someone may have begun their takeaway before the topic went back to the list.
  const wasStarted = situation.progress().topics.some((one) => one.id === topicId && hasRun(one))
  if (topic.status !== 'discussed' && !wasStarted) return 'not-discussed'

  return checkNotHidden(topic) ?? checkRoomForLine(situation)
}

/** On a closed board, `remove-line` is only for authors, and only while takeaways are open. */
export function checkRemoveLineAfterClosing(
  board: Closing,
  line: ReturnType<Situation['line']>,
  now: Instant,
): RefusalCode | null {
  if (!line?.mine || line.closing) return 'board-closed'

  return checkClosingRoundOpen(board, now) ? 'board-closed' : checkNotHidden(line)
}

export function checkRoomForLine({ me, shown }: Situation): RefusalCode | null {
  return me && me.linesLeft > 0 ? checkBoardCapacity('lines', shown, me.guest) : 'too-many-lines'
}

/** Refuses to change or remove a takeaway that a moderator has hidden. Otherwise its author could post it anew. */
export function checkChangeOwnTakeaway({ me, line }: Situation): RefusalCode | null {
  if (!me?.takeaway) return 'no-such-line'
  return line(me.takeaway.id)?.hidden ? 'hidden-by-moderator' : null
}

/** Why a topic, or all of them if `topicId` is null, may not be dropped or carried over; otherwise null. */
export function checkDropOrCarryOverTopic(
  { stage, leftovers: stayed, topic }: Situation,
  drop: boolean,
  topicId: Id | null,
): RefusalCode | null {
  if (stage !== 'closed') return 'not-closed'
  const already = drop ? 'dropped-already' : 'carried-already'
  if (topicId === null) return (drop ? stayed.carried : stayed.dropped) > 0 ? null : already
  const one = topic(topicId)
  if (!one) return 'no-such-topic'
  if (!isUndiscussedTopic(one)) return 'did-not-stay'
  return one.dropped === drop ? already : null
}
