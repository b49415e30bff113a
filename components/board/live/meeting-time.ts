import type { Instant, Meeting } from '#domains/board/model/state'
import { isLeftOpen } from '#domains/board/rules/left-open'
import { meetingHasOpened, occasionOf } from '#domains/board/rules/meeting-time'
import type { BoardView } from '#domains/board/view/view'

/** Whether people are using this board together now: in the meeting, in an early discussion, or as they run over. */
export function isMeetingUnderway(
  view: Pick<BoardView, 'stage' | 'phase'>,
  meeting: Meeting | null,
  now: Instant,
): boolean {
  const isRunning = view.stage === 'running'
  if (!meeting) return isRunning
  if (isRunning && meetingHasOpened(meeting, now)) return !isLeftOpen(Date.parse(meeting.endsAt), now)
  return (isRunning || meeting.hasTime) && occasionOf(view, meeting, now) !== null
}
