import type { Actor } from '#lib/auth/actor'
import { visitCounts } from '#lib/events/attendance/store'
import type { PastSeat } from '#lib/events/guests/store'
import { listPastEventsOfGuest } from '#lib/events/guests/store'
import { listMyRsvps } from '#lib/events/lists/store'
import type { UpcomingRsvp } from '#lib/events/view'
import type { ManagedPerson, PeoplePage, PeopleQuery } from '#lib/people/manage/view'
import { getPeoplePage, getPersonDetails } from '#lib/people/queries'
import { ok, type Result } from '#lib/result'

/** A page of members and subscribers, with how often each came. For organizers. */
export async function getPeople(
  actor: Actor,
  query: PeopleQuery = { search: '', show: 'everybody', page: 1 },
): Promise<Result<PeoplePage>> {
  return getPeoplePage(actor, query, visitCounts)
}

/** A person, their RSVPs to upcoming events, and their past ones. For organizers. */
export async function getPersonForOrganizer(
  actor: Actor,
  id: string,
): Promise<Result<{ person: ManagedPerson; rsvps: UpcomingRsvp[]; past: PastSeat[] }>> {
  const person = await getPersonDetails(actor, id)
  if (!person.ok) return person
  return ok({
    person: person.value,
    rsvps: await listMyRsvps(id),
    past: await listPastEventsOfGuest(id),
  })
}
