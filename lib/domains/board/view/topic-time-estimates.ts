import { type Current, type Id, type Instant, timeboxSeconds } from '#domains/board/model/state'
import { hourMs } from '#lib/time/lengths'
import type { TopicView } from './view.ts'

/** `fits` has the open topics that still fit into the meeting, in order. `waiting` counts all open topics. */
export type TopicsThatFit = { fits: Id[]; waiting: number; perTopicMs: number }

export type Queue = {
  topics: readonly Pick<TopicView, 'id' | 'status' | 'hidden' | 'elsewhere' | 'spentMs'>[]
  current: Current | null
  settings: { ladder: readonly number[] }
}

/** No estimate is made if the meeting's end is more than this far away, in ms. */
const MAX_DISTANCE_MS = 12 * hourMs

/**
 * The expected time per topic, in ms: the mean of the discussed topics. If none has been discussed yet, it is the first
 * timebox plus half of the second, since about half of all topics are continued.
 */
export function expectedMsPerTopic({ topics, settings: { ladder } }: Pick<Queue, 'topics' | 'settings'>): number {
  const taken = topics.filter(({ status, spentMs }) => status === 'discussed' && spentMs > 0)
  if (taken.length > 0) return taken.reduce((sum, { spentMs }) => sum + spentMs, 0) / taken.length
  return (timeboxSeconds(ladder, 1) + timeboxSeconds(ladder, 2) / 2) * 1000
}

/**
 * Estimates which open topics fit before the meeting's end (`until`). The current topic takes at least the time left on
 * its timer. Null if the end is unknown or more than 12 hours from now.
 */
export function estimateTopicsFittingInTime(queue: Queue, now: Instant, until: Instant | null): TopicsThatFit | null {
  if (until === null || Math.abs(until - now) > MAX_DISTANCE_MS) return null
  const perTopicMs = expectedMsPerTopic(queue)
  const waiting = queue.topics.filter(({ status, hidden, elsewhere }) => status === 'open' && !hidden && !elsewhere)
  const leftMs = until - now - remainingMsOfCurrentTopic(queue, perTopicMs, now)
  const count = Math.max(0, Math.floor(leftMs / perTopicMs))
  return { fits: waiting.slice(0, count).map(({ id }) => id), waiting: waiting.length, perTopicMs }
}

function remainingMsOfCurrentTopic({ topics, current }: Queue, perTopicMs: number, now: Instant): number {
  if (!current) return 0
  const { topicId, timebox, clockStartedAt } = current
  const before = topics.find(({ id }) => id === topicId)?.spentMs ?? 0
  const spent = before + (clockStartedAt === null ? 0 : Math.max(0, now - clockStartedAt))
  const onTheClock = timebox.leftMs ?? (timebox.endsAt ?? now) - now
  return Math.max(0, onTheClock, perTopicMs - spent)
}
