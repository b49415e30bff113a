import type { RefusalCode } from '../model/refusals.ts'
import type { BoardCommand } from '../model/schema.ts'
import type { Id, Instant } from '../model/state.ts'
import type { Situation } from './situation.ts'

/** The most time that a timebox may have left. */
export const LONGEST_TIMEBOX_MS = 60 * 60 * 1000

/** A command about the current timebox or its Roman vote. */
export type TimeboxCommand = Extract<BoardCommand, { timeboxId: Id }>

/** Why a command about the current timebox is refused, or null. */
export function toTimebox(situation: Situation, command: TimeboxCommand, now: Instant): RefusalCode | null {
  const { current } = situation
  if (!current) return command.type === 'thumb' ? 'no-round' : 'no-current-topic'
  // The command was sent for an earlier timebox.
  return current.timebox.id === command.timeboxId ? toCurrent(situation, current, command, now) : 'moved-on'
}

/** Refuses what a moderator has hidden. */
export function toShown(there: { hidden: boolean } | undefined): RefusalCode | null {
  return there?.hidden ? 'hidden-by-moderator' : null
}

/** Why this topic may not be discussed next, or null. */
export function toStart(situation: Situation, topicId: Id): RefusalCode | null {
  if (situation.phase !== 'discussing') return 'not-discussing'
  if (situation.current) return 'topic-in-progress'
  const topic = situation.topic(topicId)
  if (!topic) return 'no-such-topic'
  return topic.status === 'open' ? toShown(topic) : 'topic-not-open'
}

function toCurrent(
  { round }: Situation,
  { timebox, roundId }: NonNullable<Situation['current']>,
  command: TimeboxCommand,
  now: Instant,
): RefusalCode | null {
  const paused = timebox.endsAt === null
  const timeIsUp = roundId !== null || (timebox.endsAt !== null && timebox.endsAt <= now)
  switch (command.type) {
    case 'pause-timebox':
      if (timeIsUp) return 'time-is-up'
      return paused ? 'paused' : null
    case 'resume-timebox':
      if (timeIsUp) return 'time-is-up'
      return paused ? null : 'not-paused'
    case 'extend-timebox': {
      if (timeIsUp) return 'time-is-up'
      const left = (timebox.leftMs ?? (timebox.endsAt ?? now) - now) + command.seconds * 1000
      if (left > LONGEST_TIMEBOX_MS) return 'timebox-too-long'
      return left <= 0 ? 'timebox-too-short' : null
    }
    case 'end-timebox':
      return timeIsUp ? 'time-is-up' : null
    case 'continue-topic':
      return timeIsUp ? null : 'time-not-up'
    case 'hold-outcome':
      return roundId !== null && round?.actsAt ? null : 'no-outcome'
    case 'thumb':
      return roundId && round?.open ? null : 'no-round'
    case 'finish-topic':
      return null
    default:
      return command satisfies never
  }
}
