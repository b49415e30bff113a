import type { BoardState } from '#components/board/live/store.ts'
import type { Id } from '#domains/board/model/state'
import type { BoardView, PersonView } from '#domains/board/view/view'

/** The people with a raised hand, in speaking order. People who haven't spoken yet come first. */
export function raisedHandsOf({ people }: Pick<BoardView, 'people'>): PersonView[] {
  return people.filter(({ hand }) => hand).toSorted((a, b) => (a.hand ?? 0) - (b.hand ?? 0))
}

/** The viewer's participant id. Null until they have joined, and after they are removed. */
export function ownParticipantId({ me }: BoardState): Id | null {
  return me && me.id !== '' && !me.removed ? me.id : null
}

export function isModerator({ me, rests }: BoardState): boolean {
  return me?.moderator === true && !rests
}

/** Whether the viewer has joined, or is a member who joins with their first command. */
export function isOnBoard({ me }: BoardState): boolean {
  return me?.removed === false
}

/** In the list of people, a guest is someone without a seat. Undefined in the public view, which has no such list. */
export function hasGivenOnlyName({ me, index }: BoardState): boolean | undefined {
  return index.people.get(me?.id ?? '')?.guest
}

/** `viewer` is as old as the page. A visitor who is more than a name by now has confirmed an RSVP in another tab. */
export function hasRsvpNow(state: BoardState): boolean {
  const { hasRsvp, seat, member } = state.viewer

  return Boolean(hasRsvp || seat || state.me?.votesMoved) || (member === null && hasGivenOnlyName(state) === false)
}

/** Whether the viewer should still save a seat. Moderators need none, and once the event is live, people can walk in. */
export function needsSeat(state: BoardState): boolean {
  const { beforeMeeting, viewer, me, signedOut } = state
  if (!beforeMeeting || signedOut || me?.removed) return false

  return !hasRsvpNow(state) && !viewer.moderator && !isModerator(state)
}

/** Whether the board is open, and doesn't rest for this viewer. */
export function takesChanges({ view, rests }: BoardState): boolean {
  return view.stage !== 'closed' && !rests
}

/** Visitors are offered this too: they are asked for their name on the way. */
export function mayPropose({ view, me, rests }: BoardState): boolean {
  return view.proposing && !rests && !me?.removed
}

export function mayWriteNotes(state: BoardState): boolean {
  return isOnBoard(state) && takesChanges(state) && !state.view.notesWithheld
}

/** Whether the viewer moderates, and not just as the acting moderator. */
export function isAppointedModerator({ me, view }: BoardState): boolean {
  return me?.moderator === true && view.deputyId !== me.id
}

/** An acting moderator can undo their close, but not reopen the board later. */
export function mayReopen(state: BoardState): boolean {
  return state.view.phase === 'closed' && isAppointedModerator(state) && !state.view.cancelled
}

/** The 7 in “7 here”. While people meet in a room, it includes locked phones, as the votes do. */
export function peopleHereOf({ present, inRoom, underway, meeting }: BoardState): number {
  return underway && meeting?.mode !== 'online' ? Math.max(present, inRoom) : present
}

/** How many people are done voting, of those in the room. The room's number can be a few seconds old. */
export function votingProgressOf({ view, present, inRoom }: Pick<BoardState, 'view' | 'present' | 'inRoom'>): {
  done: number
  people: number
} {
  return { done: view.done, people: Math.max(inRoom, present, view.done, 1) }
}

/** Whether the viewer takes part, but may not read the private notes. */
export function isOnlooker({ view, me }: BoardState): boolean {
  return view.notesWithheld && me?.tookPart === true && !me.removed
}

/** Without a moderator, members with a seat may take over after one minute, and everyone after three: onlookers only before the first note. */
export function mayTakeOver({ view, me, viewer, away, longAway, rests }: BoardState): boolean {
  if (!away || rests || view.stage === 'closed' || !me || me.removed || me.moderator) return false
  if (view.counts.withheld) return false

  return longAway || (!me.guest && viewer.going)
}
