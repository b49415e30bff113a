import type { Instant, Meeting } from '#lib/board/model/state'
import type { BoardView } from '#lib/board/view/view'

/** An event counts as in progress from this long before its start, because people arrive early. */
const earlyArrivalMs = 15 * 60_000
/** A running board counts as a meeting for this long after the event's end. After that, it was just left open. */
const overrunMs = 3 * 3_600_000

export function isEventInProgress(meeting: Meeting | null, now: Instant, beforeMs = earlyArrivalMs): boolean {
  if (!meeting?.hasTime) return false
  return now >= Date.parse(meeting.startsAt) - beforeMs && now < Date.parse(meeting.endsAt)
}

/** Whether people are meeting on this board now: it is the event's time, or a moderator has started the board. */
export function isMeetingUnderway({ stage }: Pick<BoardView, 'stage'>, meeting: Meeting | null, now: Instant): boolean {
  if (stage === 'running') return !meeting || now < Date.parse(meeting.endsAt) + overrunMs
  return stage === 'before' && isEventInProgress(meeting, now)
}
