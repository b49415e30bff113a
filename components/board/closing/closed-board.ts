import type { BoardState } from '#components/board/live/store.ts'
import { isModerator } from '#components/board/seat/people.ts'
import type { Instant, Meeting } from '#domains/board/model/state'
import { meetingHasOpened } from '#domains/board/rules/meeting-time'
import { reachedTopicsOf } from '#domains/board/view/reached-topics'
import { isClosingRoundOpen } from '#domains/board/view/takeaways'
import type { TakeawayView } from '#domains/board/view/view'

/** Whether the viewer took part in the meeting, as the server has decided, and was not removed. */
function tookPart({ me }: BoardState): boolean {
  return me?.tookPart === true && !me.removed
}

/** Whether to ask the viewer for a rating and a takeaway. A moderator may only have closed the board. */
export function isAskedAboutMeeting(state: BoardState): boolean {
  return tookPart(state) || (state.joined && isModerator(state))
}

export function mayWriteTakeaway(state: BoardState, now: Instant): boolean {
  return isAskedAboutMeeting(state) && !state.view.notesWithheld && isClosingRoundOpen(state.view, now)
}

/** The takeaways to show. A guest who may not read the notes still sees their own, so that they can take it back. */
export function shownTakeawaysOf({ view, me }: BoardState): TakeawayView[] {
  return view.notesWithheld && me?.takeaway ? [me.takeaway] : (view.closing ?? [])
}

/** Whether people discussed a topic and closed the board once Join had opened, which may be before the start. */
export function wasClosedInMeeting({ view }: Pick<BoardState, 'view'>, meeting: Meeting): boolean {
  return view.closedAt !== null && meetingHasOpened(meeting, view.closedAt) && reachedTopicsOf(view).length > 0
}

export function wasClosedBeforeEvent({ view, meeting }: BoardState): boolean {
  if (!meeting || view.closedAt === null) return false

  return view.closedAt < Date.parse(meeting.startsAt) && !wasClosedInMeeting({ view }, meeting)
}
