import { meetingOf, tookPart } from '#tests/season/meetings'
import { hasRole, hasSeat, isActingModerator, isAppointed, organizerName, type User } from '#tests/season/users'
import type { StoredEvent, World } from '#tests/season/world'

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
}

export function standingOf(world: World, event: StoredEvent, user: User): Standing {
  const meeting = meetingOf(world, event)
  const appointed = isAppointed(event, user)
  const isKnown = user.link ? hasSeat(user, event) : !meeting.unmerged.has(user.name)
  return {
    organizer: user.name === organizerName,
    appointed,
    moderator: appointed || isActingModerator(event, user),
    host: appointed || hasRole(event, user, 'host'),
    editor: appointed || hasRole(event, user, 'note-taker'),
    onBoard: isKnown && meeting.onBoard.has(user.name),
    tookPart: isKnown && (tookPart(meeting, user.name) || meeting.early.has(user.name)),
  }
}
