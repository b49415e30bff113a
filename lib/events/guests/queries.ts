import type { Actor } from '#lib/auth/actor'
import type { Event } from '#lib/db/generated/client'
import { mayEditEvents, maySeeGuests } from '#lib/events/policy'
import { noSuchEvent } from '#lib/events/rules'
import { type Question, questionsOf } from '#lib/events/rules-rsvp-questions'
import { findEvent } from '#lib/events/store'
import { listModerators } from '#lib/events/store-read'
import { isId } from '#lib/ids'
import { fail, ok, type Result, signInFirst } from '#lib/result'
import { t } from '#lib/translation/t'
import { isActiveRsvp } from './rules.ts'
import * as store from './store.ts'
import { listLatestGuestNames, listPublicGuestNames } from './store-names.ts'
import type { GuestListOptions, GuestsPage, ManagedGuest } from './view.ts'

type ListedModerator = Awaited<ReturnType<typeof listModerators>>[number]

/** A page of an event's guest list, for organizers. Moderators of a published event get it without email addresses. */
export async function getGuests(actor: Actor, eventId: string, query: GuestListOptions): Promise<Result<GuestsPage>> {
  const event = await checkMaySeeGuests(actor, eventId)
  return event.ok ? ok(await store.listGuestsPage(eventId, query, actor)) : event
}

/** All guests of an event, with its slug and questions. Moderators get no email addresses. */
export async function getAllGuests(
  actor: Actor,
  eventId: string,
): Promise<Result<{ slug: string; questions: Question[]; guests: ManagedGuest[] }>> {
  const event = await checkMaySeeGuests(actor, eventId)
  if (!event.ok) return event
  return ok({
    slug: event.value.slug,
    questions: questionsOf(event.value),
    guests: await store.listAllGuests(eventId, actor),
  })
}

/** The guests who await approval. Empty if the actor may not see the guests. */
export async function getGuestsToApprove(actor: Actor, eventId: string): Promise<ManagedGuest[]> {
  return (await checkMaySeeGuests(actor, eventId)).ok ? store.listGuestsToApprove(eventId, actor) : []
}

export async function getRemovableGuest(
  actor: Actor,
  eventId: string,
  personId: unknown,
): Promise<ManagedGuest | null> {
  if (!mayEditEvents(actor) || typeof personId !== 'string' || !isId(personId)) return null
  const guest = await store.readGuest(eventId, personId, actor)
  return isActiveRsvp(guest?.state) ? guest : null
}

/** Fails unless the actor is an organizer, or moderates the event and it is published. */
export async function checkMaySeeGuests(
  actor: Actor,
  id: string,
): Promise<Result<Event & { moderators: ListedModerator[] }>> {
  if (actor.kind !== 'member') return signInFirst()
  const event = isId(id) ? await findEvent(id) : null
  if (!event) return noSuchEvent()
  const moderators = await listModerators(id)
  const moderatorIds = moderators.map((person) => person.id)
  if (maySeeGuests(actor, { status: event.status, moderatorIds })) return ok({ ...event, moderators })
  return fail('forbidden', 'organizers-only', t('Only organizers and this event’s moderators can see this.'))
}

/** How many names a page lists at most. The other guests are only counted. */
const maxNames = 500

/** The public names of guests who agreed to be named. Empty once the event is over or canceled. */
export async function getGuestNames(_actor: Actor, eventId: string): Promise<string[]> {
  return listPublicGuestNames(eventId, maxNames)
}

/**
 * The names of the last few guests who got a seat, and the number of unconfirmed RSVPs. For organizers and the event's
 * moderators.
 */
export async function getLatestGuests(
  actor: Actor,
  eventId: string,
): Promise<{ names: string[]; unconfirmed: number }> {
  if (!(await checkMaySeeGuests(actor, eventId)).ok) return { names: [], unconfirmed: 0 }
  return { names: await listLatestGuestNames(actor, eventId), unconfirmed: await store.countUnconfirmedRsvps(eventId) }
}
