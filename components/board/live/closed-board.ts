import type { Instant, Meeting } from '#lib/board/model/state'
import { meetingHasOpened } from '#lib/board/rules/meeting-time'
import { isClosingRoundOpen } from '#lib/board/view/takeaways'
import { hasDiscussedTopic } from './stage-topics.ts'
import type { BoardState } from './store.ts'

/** Whether the viewer took part in the meeting, on the board or by being checked in. */
export function tookPart({ me, joined, viewer }: BoardState): boolean {
  return (joined || viewer.checkedIn === true) && me?.removed === false
}

export function mayWriteTakeaway(state: BoardState, now: Instant): boolean {
  return tookPart(state) && !state.view.notesWithheld && isClosingRoundOpen(state.view, now)
}

/** Whether people discussed a topic and closed the board once Join had opened, which may be before the start. */
export function wasClosedInMeeting({ view }: Pick<BoardState, 'view'>, meeting: Meeting): boolean {
  return view.closedAt !== null && meetingHasOpened(meeting, view.closedAt) && hasDiscussedTopic({ view })
}
