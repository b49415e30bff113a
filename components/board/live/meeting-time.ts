import type { Instant, Meeting } from '#lib/board/model/state'
import { meetingHasOpened, occasionOf } from '#lib/board/rules/meeting-time'
import type { BoardView } from '#lib/board/view/view'

/** A running board counts as a meeting for this long after the event's end. After that, it was just left open. */
const overrunMs = 3 * 3_600_000

/** Whether people are using this board together now: in the meeting, in an early discussion, or as they run over. */
export function isMeetingUnderway(
  view: Pick<BoardView, 'stage' | 'phase'>,
  meeting: Meeting | null,
  now: Instant,
): boolean {
  const isRunning = view.stage === 'running'
  if (!meeting) return isRunning
  if (isRunning && meetingHasOpened(meeting, now)) return now < Date.parse(meeting.endsAt) + overrunMs
  return (isRunning || meeting.hasTime) && occasionOf(view, meeting, now) !== null
}
