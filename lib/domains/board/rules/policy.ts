import type { Board, Participant, Privacy, Settings, Stage } from '#domains/board/model/state'
import { admitsNoMore } from '#domains/site/rules-inherited-privacy'
import { writtenKeys } from './seat.ts'

/** The views of a board. An onlooker has joined but may not read its private notes, and gets the participants' view without them. */
export type ViewKind = 'public' | 'onlooker' | 'participant' | 'moderator'

/** A person's attendance at a meeting: whether they were checked in, and their participant on its board, if any. */
export type Attendee = {
  checkedIn: boolean
  /** They have a seat, or a role that an organizer gave them, or the site is for members only. */
  belongs?: boolean
  participant: { removedAt: number | null; attended: boolean; attendedEarly?: boolean; letIn?: boolean } | null
}

/** Whether someone was checked in at a meeting, or joined or used its board during it or an early discussion. */
export function tookPart({ checkedIn, participant }: Attendee): boolean {
  return checkedIn || participant?.attended === true || participant?.attendedEarly === true
}

/** Whether someone has a right to private notes once they take part. Anyone can type a name, so that gives none. */
export function isOfTheRoom({ checkedIn, belongs, participant }: Attendee): boolean {
  return checkedIn || belongs === true || participant?.letIn === true
}

/** Who reads private notes, besides moderators. Every view, file and email with a board's notes goes by this. */
export function readsPrivateNotes(attendee: Attendee): boolean {
  const isRemoved = attendee.participant !== null && attendee.participant.removedAt !== null
  return !isRemoved && tookPart(attendee) && isOfTheRoom(attendee)
}

/** Whether a participant takes part as an onlooker, as far as the board knows. */
export function takesPartAsOnlooker(board: Pick<Board, 'settings' | 'deputy'>, participant: Participant): boolean {
  if (!board.settings.notesHidden || moderatesThisBoard(board, participant)) return false

  const attendee = { checkedIn: false, belongs: participant.belonged, participant }
  return participant.removedAt === null && tookPart(attendee) && !isOfTheRoom(attendee)
}

/**
 * Whether a viewer gets the board's secret code, to pass on the room's link. Public notes give no one the code, since they
 * may become private later. On a site for members only, it has no use but joining.
 */
export function seesCode(
  { admission }: Settings,
  viewer: Attendee & { moderator: boolean; membersOnly: boolean },
): boolean {
  if (admission === 'code') return viewer.moderator
  return !viewer.membersOnly && (viewer.moderator || readsPrivateNotes(viewer))
}

export function isPrivate({ notesHidden, chathamHouse }: Privacy): boolean {
  return notesHidden || chathamHouse
}

/** Whether new settings let more people read a private meeting's notes or names. */
export function isLessPrivate(before: Settings, after: Settings): boolean {
  if ((before.chathamHouse && !after.chathamHouse) || (before.notesHidden && !after.notesHidden)) return true
  return isPrivate(before) && !admitsNoMore(before.admission, after.admission)
}

/**
 * Decides which kind of view a viewer gets. Removed participants get the public one; moderators need not join.
 * @param over - whether the meeting has ended, even if its board is still open
 */
export function viewKind(
  { stage, settings }: { stage: Stage; settings: Privacy },
  viewer: Attendee & { moderator: boolean },
  over = false,
): ViewKind {
  const { participant } = viewer
  if (viewer.moderator) return 'moderator'
  if (participant && participant.removedAt !== null) return 'public'
  if (tookPart(viewer) && settings.notesHidden) return readsPrivateNotes(viewer) ? 'participant' : 'onlooker'
  if (tookPart(viewer)) return participant ? 'participant' : 'public'
  if (!participant || ((over || stage === 'closed') && isPrivate(settings))) return 'public'
  return settings.notesHidden ? 'onlooker' : 'participant'
}

/** The kinds of view in API responses, which report an onlooker as a participant. */
export type ApiViewKind = Exclude<ViewKind, 'onlooker'>

/** The kind of view that the API reports. An onlooker is reported as a participant whose view has `notesWithheld`. */
export function apiViewKindOf(kind: ViewKind): ApiViewKind {
  return kind === 'onlooker' ? 'participant' : kind
}

export function seesNotes({ settings }: { settings: Privacy }, kind: ViewKind): boolean {
  return kind === 'moderator' || kind === 'participant' || !settings.notesHidden
}

/** Whether this kind of viewer may learn who said what. */
export function seesNames({ settings }: { settings: { chathamHouse: boolean } }, kind: ViewKind): boolean {
  return kind !== 'public' && !settings.chathamHouse
}

/**
 * Whether a participant moderates this board only: they were made a moderator on it, or are its acting moderator. With a
 * seat, only the browser that took over moderates.
 */
export function moderatesThisBoard(
  board: { deputy: { id: string } | null },
  participant: Participant | undefined,
  seatBrowser: string | null = null,
): boolean {
  if (participant?.removedAt !== null) return false

  const isActing = board.deputy?.id === participant.id
  if (seatBrowser) return isActing && participant.writtenIn[writtenKeys.takeOver] === seatBrowser
  return isActing || participant.moderates
}

/** Whether a participant is the acting moderator, and was not also made a moderator of this board. */
export function isOnlyActingModerator(
  board: { deputy: { id: string } | null; participants: ReadonlyMap<string, { moderates: boolean }> },
  id: string,
): boolean {
  return board.deputy?.id === id && !board.participants.get(id)?.moderates
}
