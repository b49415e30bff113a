import { type Actor, isOrganizer } from '#lib/auth/actor'
import * as store from './store.ts'

/** The upcoming events that the actor moderates. */
export async function getModeratedEvents(actor: Actor): Promise<store.ModeratedEvent[]> {
  return actor.kind === 'member' ? store.listModeratedEvents(actor.id) : []
}

/** The addresses of invited moderators who have not signed in yet. For organizers. */
export async function getInvitedModerators(actor: Actor, eventId: string): Promise<string[]> {
  return isOrganizer(actor) ? store.listInvitedModerators(eventId) : []
}
