import { type Board, type Instant, type Meeting, meetingHasEnded } from '#domains/board/model/state'
import { dayMs } from '#lib/time/lengths'

/**
 * Whether a board is still open a day after its event. It then takes changes only from organizers and appointed
 * moderators. Nothing is stored, so moving the event ends this. Publishing the notes doesn't shorten the day.
 */
export function isResting(
  { stage }: Pick<Board, 'stage'>,
  meeting: Pick<Meeting, 'endsAt' | 'overAt'>,
  now: Instant,
): boolean {
  return stage !== 'closed' && meetingHasEnded({ ...meeting, hasNotes: false }, now - dayMs)
}
