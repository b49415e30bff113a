import type { Privacy } from '#domains/board/model/state'
import { getGuestNames } from '#domains/events/guests/queries'
import type { Actor } from '#lib/auth/actor'
import { getPrivacy } from './privacy.ts'
import { getPublicTopicsOfEvent, type OpenTopics } from './queries.ts'

export type TopicsAndGuests = {
  /** Null until someone has opened the board. */
  board: OpenTopics | null
  privacy: Privacy
  /** The names of the attendees who agreed to be listed. Empty once the event is over. */
  names: string[]
  /** Whether names are shown with avatars. False under the Chatham House Rule. */
  showsAvatars: boolean
}

/** The topics and guest names of an event. The caller has checked that the actor may see the event. */
export async function getTopicsAndGuests(actor: Actor, eventId: string): Promise<TopicsAndGuests> {
  const [board, privacy, names] = await Promise.all([
    getPublicTopicsOfEvent(actor, eventId),
    getPrivacy(eventId),
    getGuestNames(eventId),
  ])
  return { board, privacy, names, showsAvatars: !privacy.chathamHouse }
}
