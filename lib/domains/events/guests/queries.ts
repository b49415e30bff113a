import { countAttendanceSoFar, listNamesOnlyOnBoard } from '#domains/events/attendance/store'
import { listWalkIns } from '#domains/events/attendance/store-walk-ins'
import { listMyRsvps } from '#domains/events/lists/store'
import { mayEditEvents } from '#domains/events/policy'
import { readEarlierAnswers } from '#domains/events/regulars/store-earlier-answers'
import { checkMaySeeGuests } from '#domains/events/roles/queries'
import { isActiveRsvp } from '#domains/events/rules-guest-state'
import { questionsOf } from '#domains/events/rules-rsvp-questions'
import type { SeatPlan } from '#domains/events/seats-and-waitlist/rules'
import { readSeats } from '#domains/events/seats-and-waitlist/store'
import { listLatestGuestNames, listPublicGuestNames } from '#domains/events/store-guest-names'
import type { UpcomingRsvp } from '#domains/events/view'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { isId } from '#lib/ids'
import { ok, type Result } from '#lib/result'
import * as store from './store.ts'
import {
  type GuestListFilter,
  type GuestListOptions,
  type GuestsPage,
  guestDisplayName,
  includesWalkIns,
  type ManagedGuest,
  type PeopleOfFilter,
} from './view.ts'

/** A page of an event's guest list, for organizers. Moderators of a published event get it without email addresses. */
export async function getGuests(actor: Actor, eventId: string, query: GuestListOptions): Promise<Result<GuestsPage>> {
  const event = await checkMaySeeGuests(actor, eventId)
  if (!event.ok) return event

  const page = await store.listGuestsPage(eventId, query, actor)
  return ok({ ...page, guests: await withEarlierAnswers(event.value, page.guests) })
}

async function withEarlierAnswers(event: Event, guests: ManagedGuest[]): Promise<ManagedGuest[]> {
  const earlier = await readEarlierAnswers(
    event,
    guests.map(({ id }) => id),
  )

  return guests.map((guest) => {
    const earlierAnswers = earlier.get(guest.id)
    return earlierAnswers ? { ...guest, earlierAnswers } : guest
  })
}

/** All guests of an event. Moderators get no email addresses. */
export async function getAllGuests(actor: Actor, eventId: string): Promise<Result<{ guests: ManagedGuest[] }>> {
  const event = await checkMaySeeGuests(actor, eventId)
  if (!event.ok) return event

  return ok({ guests: await withEarlierAnswers(event.value, await store.listAllGuests(eventId, actor)) })
}

/** Exactly the people whom a filter counts, with the event's slug and questions. */
export async function getPeopleOfFilter(
  actor: Actor,
  eventId: string,
  show: GuestListFilter,
): Promise<Result<PeopleOfFilter & { slug: string }>> {
  const event = await checkMaySeeGuests(actor, eventId)
  if (!event.ok) return event

  const guests: ManagedGuest[] = []
  const guestsOfPlusOnesApart: string[] = []
  for (const { isCounted, countedPlusOnes, ...guest } of await store.listCountedParties(eventId, actor, show)) {
    const plusOnes = isCounted ? Math.min(countedPlusOnes, guest.plusOnes - guest.plusOnesAtHome) : 0
    if (isCounted) guests.push({ ...guest, plusOnes })
    guestsOfPlusOnesApart.push(...Array<string>(countedPlusOnes - plusOnes).fill(guestDisplayName(guest)))
  }

  return ok({
    slug: event.value.slug,
    questions: questionsOf(event.value),
    guests: await withEarlierAnswers(event.value, guests),
    guestsOfPlusOnesApart,
    walkIns: includesWalkIns(show) ? await listWalkIns(eventId) : [],
  })
}

/** An event's limits and taken seats. Empty for everyone but organizers. */
export async function getSeatPools(actor: Actor, eventId: string): Promise<SeatPlan['pools']> {
  const seats = mayEditEvents(actor) ? await readSeats(db(), eventId) : null
  return seats?.plan.pools ?? {}
}

/** How many came so far, with or without an RSVP. Null if no one was counted, or the actor may not see the guests. */
export async function getAttendanceSoFar(actor: Actor, eventId: string): Promise<number | null> {
  return (await checkMaySeeGuests(actor, eventId)).ok ? countAttendanceSoFar(db(), eventId) : null
}

/** Who came by the board alone. Empty if the actor may not see the guests. */
export async function getNamesOnlyOnBoard(actor: Actor, eventId: string): Promise<string[]> {
  return (await checkMaySeeGuests(actor, eventId)).ok ? listNamesOnlyOnBoard(eventId) : []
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

export type RsvpsOfPerson = { rsvps: UpcomingRsvp[]; past: store.PastSeat[] }

/** A person's RSVPs to upcoming events, and their past seats. Empty for everyone but organizers. */
export async function getRsvpsOfPerson(actor: Actor, personId: string): Promise<RsvpsOfPerson> {
  if (!mayEditEvents(actor)) return { rsvps: [], past: [] }
  return { rsvps: await listMyRsvps(personId), past: await store.listPastEventsOfGuest(personId) }
}

/** How many names a page lists at most. The other guests are only counted. */
const maxNames = 500

/** The public names of guests who agreed to be named. Empty once the event is over or canceled. */
export async function getGuestNames(eventId: string): Promise<string[]> {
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
