import { type Actor, isOrganizer } from '#lib/auth/actor'
import { organizersOnly } from '#lib/result'
import { t } from '#lib/translation/t'
import { type EventStatus, isPublicEvent } from './rules-status.ts'

export function mayEditEvents(actor: Actor): boolean {
  return isOrganizer(actor)
}

export const eventEditRefusal = () => organizersOnly(t('Only organizers can manage events.'))

/** Organizers see the guest list; the event's moderators do once it is published. */
export function maySeeGuests(actor: Actor, event: { status: EventStatus; moderatorIds: readonly string[] }): boolean {
  if (isOrganizer(actor)) return true
  return maySeeEvent(actor, event) && actor.kind === 'member' && event.moderatorIds.includes(actor.id)
}

export function maySeeEmailAddresses(actor: Actor): boolean {
  return isOrganizer(actor)
}

/** Only organizers see a draft. A board knows its viewer by an identity instead of an actor, or not at all. */
export function maySeeEvent(viewer: Actor | { organizer: boolean } | null, event: { status: EventStatus }): boolean {
  if (isPublicEvent(event)) return true
  if (viewer === null) return false

  return 'organizer' in viewer ? viewer.organizer : isOrganizer(viewer)
}
