import { type Actor, isOrganizer } from '#lib/auth/actor'

/** Only organizers edit events. */
export function mayEditEvents(actor: Actor): boolean {
  return isOrganizer(actor)
}

/** Organizers see the guest list; the event's moderators do once it is published. */
export function maySeeGuests(actor: Actor, event: { status: string; moderatorIds: readonly string[] }): boolean {
  if (isOrganizer(actor)) return true
  return maySeeEvent(actor, event) && actor.kind === 'member' && event.moderatorIds.includes(actor.id)
}

/** Only organizers see the email addresses of guests and of people with a role. */
export function maySeeEmailAddresses(actor: Actor): boolean {
  return isOrganizer(actor)
}

/** Only organizers see drafts. */
export function maySeeEvent(actor: Actor, event: { status: string }): boolean {
  return event.status !== 'draft' || isOrganizer(actor)
}
