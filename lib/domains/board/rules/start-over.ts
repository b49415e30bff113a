import type { RefusalCode } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import { hasRun, type Id, type Instant, type Phase, votingHasEnded } from '#domains/board/model/state'
import { type MeetingTimes, meetingHasOpened } from './meeting-time.ts'

// When a board that was tried before its event can start over.

/** The moderator log keeps a rehearsal's entries, but no rule may go by them. */
export function actsSinceStartOver<Act extends { kind: string }>(acts: readonly Act[]): Act[] {
  return acts.slice(acts.findLastIndex(({ kind }) => kind === 'start-over') + 1)
}

type LogEntry = { id: Id; kind: string }

export function lastStartOverIdOf(acts: readonly LogEntry[]): Id | null {
  return acts.findLast(({ kind }) => kind === 'start-over')?.id ?? null
}

/** Whether a note or takeaway belongs to a rehearsal. Start over counts as long as the log, which is capped, has it. */
export function isFromBeforeStartOver(command: BoardCommand, acts: readonly LogEntry[]): boolean {
  const lastId = lastStartOverIdOf(acts)
  return 'startOverId' in command && lastId !== null && command.startOverId !== lastId
}

type History = { topics: readonly { spentMs: number }[]; acts: readonly { kind: string }[] }

/**
 * Whether Start over has something to clear: the board was in the discussion or closed. Going back or Undo doesn't
 * change that, since they leave notes and attendance behind. An imported board has no log.
 */
export function hasSomethingToStartOver(phase: Phase, { topics, acts }: History): boolean {
  if (votingHasEnded(phase) || topics.some(hasRun)) return true

  return actsSinceStartOver(acts).some(({ kind }) => kind === 'phase-discussing' || kind === 'phase-closed')
}

/** Why the board's event doesn't allow starting over now, or null. Without its times, Join may have opened. */
export function checkEventAllowsStartOver(meeting: MeetingTimes | undefined, now: Instant): RefusalCode | null {
  if (!meeting || meetingHasOpened(meeting, now)) return 'too-late-to-start-over'
  return meeting.hasNotes ? 'notes-published' : null
}
