import { signWithSiteKey } from '#lib/auth/site-key'
import { idFromBytes } from '#lib/ids'

/**
 * The id of a topic that comes with an RSVP. The same title gets the same id, so the board takes it once, however many
 * emails have it. It is signed, since everyone sees a topic's id, which must not lead to its author.
 */
export function rsvpTopicId(eventId: string, personId: string, title: string): string {
  return idFromBytes(signWithSiteKey('rsvp-topic', eventId, personId, title))
}
