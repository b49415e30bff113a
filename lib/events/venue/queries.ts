import { type Actor, isOrganizer } from '#lib/auth/actor'
import { findJoinPath } from '#lib/events/join'
import { getVenuePhoto } from '#lib/events/pictures/queries'
import { mayEditEvents } from '#lib/events/policy'
import type { RsvpLinkView } from '#lib/events/queries'
import { noSuchEvent } from '#lib/events/rules'
import { findEvent } from '#lib/events/store'
import { isId } from '#lib/ids'
import { ok, organizersOnly, type Result } from '#lib/result'
import type { PictureView } from '#lib/site/pictures/view'
import { readEventAccess, readVenue } from './store.ts'
import type { EventAccess, Venue } from './view.ts'

/** How to find the place of an event, for everyone; empty if nothing is known. */
export async function getDirections(_actor: Actor, event: { place: string | null }): Promise<string> {
  return (event.place === null ? null : await readVenue(event.place))?.directions ?? ''
}

/** Directions and door code of a place, for organizers. */
export async function getVenue(actor: Actor, place: string): Promise<Venue | null> {
  return mayEditEvents(actor) ? readVenue(place) : null
}

/** An event's place as the API returns it. Unknown details are blank. */
export type EditablePlace = Venue & { place: string | null; photo: PictureView | null }

/** The place of an event with directions, door code and photo, for the API. */
export async function getEditablePlace(actor: Actor, eventId: string): Promise<Result<EditablePlace>> {
  if (!mayEditEvents(actor)) return organizersOnly('manage events')
  const event = isId(eventId) ? await findEvent(eventId) : null
  if (!event) return noSuchEvent()
  const venue = event.place === null ? null : await readVenue(event.place)
  const photo = await getVenuePhoto(actor, event)
  return ok({ place: event.place, directions: '', doorCode: null, revision: 0, ...venue, photo })
}

/** How to join online, and the door code, for guests with a seat, the event's moderators, and organizers. */
export async function getEventAccess(actor: Actor, eventId: string): Promise<EventAccess | null> {
  return actor.kind === 'member' ? readEventAccess(eventId, isOrganizer(actor) ? null : actor.id) : null
}

/**
 * How to join online, and the door code, for a seated guest identified by an RSVP link. `joinUrl` is their personal
 * link.
 */
export async function getLinkAccess(_actor: Actor, link: RsvpLinkView): Promise<EventAccess | null> {
  if (link.state !== 'going' || link.personId === null) return null
  const access = await readEventAccess(link.event.id, link.personId)
  return access && { ...access, joinUrl: await findJoinPath(link.event.id, link.personId) }
}
