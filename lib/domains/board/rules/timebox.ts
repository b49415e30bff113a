import type { RefusalCode } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Id, Instant } from '#domains/board/model/state'
import { hourMs } from '#lib/time/lengths'
import type { Situation, TableFacts } from './rule-input-types.ts'
import { checkControlsTable, checkSitsAtTable, staleCommandRefusal } from './tables.ts'

/** The most time that a timebox may have left. */
const LONGEST_TIMEBOX_MS = hourMs

export type TimeboxCommand = Extract<BoardCommand, { timeboxId: Id }>

export function checkTimeboxCommand(situation: Situation, command: TimeboxCommand, now: Instant): RefusalCode | null {
  const table = situation.tables.findIndex(({ current }) => current?.timebox.id === command.timeboxId) + 1
  const facts = situation.tables[table - 1]
  if (!facts?.current) {
    const over = staleCommandRefusal(situation)
    return over === 'no-current-topic' && command.type === 'thumb' ? 'no-round' : over
  }
  const refused = (command.type === 'thumb' ? checkSitsAtTable : checkControlsTable)(situation, table)
  return refused ?? checkTimeboxState(facts, facts.current, command, now)
}

export function checkNotHidden(item: { hidden: boolean } | undefined): RefusalCode | null {
  return item?.hidden ? 'hidden-by-moderator' : null
}

export function checkStartTopic(situation: Situation, topicId: Id, table: number): RefusalCode | null {
  const facts = situation.tables[table - 1]
  if (!facts) return 'no-such-table'
  const refused = checkControlsTable(situation, table)
  if (refused) return refused
  if (situation.phase !== 'discussing') return 'not-discussing'
  if (facts.current) return 'topic-in-progress'
  const topic = situation.topic(topicId)
  if (!topic) return 'no-such-topic'
  if (topic.status === 'discussing') return 'topic-elsewhere'
  return topic.status === 'open' ? checkNotHidden(topic) : 'topic-not-open'
}

function checkTimeboxState(
  { round }: TableFacts,
  { timebox, roundId }: NonNullable<TableFacts['current']>,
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
    case 'next-topic':
      return null
    default:
      return command satisfies never
  }
}
