import { meetingOf, tookPart } from '#tests/season/meetings'
import { hasRole, hasSeat, isActingModerator, isAppointed, organizerName, type User } from '#tests/season/users'
import { rsvpOf, type StoredEvent, type World } from '#tests/season/world'

/** What a user is at an event. Each role includes those with more rights. */
export type Standing = {
  organizer: boolean
  /** The organizer, or an appointed moderator. */
  appointed: boolean
  /** Also an acting moderator. */
  moderator: boolean
  host: boolean
  /** May edit the draft of the notes. */
  editor: boolean
  onBoard: boolean
  tookPart: boolean
  /** Has a seat or a check-in, came by the room's link, or was let in. */
  ofTheRoom: boolean
}

export function standingOf(world: World, event: StoredEvent, user: User): Standing {
  const meeting = meetingOf(world, event)
  const appointed = isAppointed(event, user)
  const isKnown = user.link ? hasSeat(user, event) : !meeting.unmerged.has(user.name)
  const account = (user.link?.owner ?? user).account
  const isSeated = account !== null && rsvpOf(event, account)?.status === 'going'
  return {
    organizer: user.name === organizerName,
    appointed,
    moderator: appointed || isActingModerator(event, user),
    host: appointed || hasRole(event, user, 'host'),
    editor: appointed || hasRole(event, user, 'note-taker'),
    onBoard: isKnown && meeting.onBoard.has(user.name),
    tookPart: isKnown && (tookPart(meeting, user.name) || meeting.early.has(user.name)),
    ofTheRoom: isSeated || meeting.checkedIn.has(user.name) || meeting.letIn.has(user.name),
  }
}
