import { visitCounts } from '#domains/events/attendance/store'
import { getRsvpsOfPerson, type RsvpsOfPerson } from '#domains/events/guests/queries'
import type { ManagedPerson, PeoplePage, PeopleQuery } from '#domains/people/manage/view'
import { getPeoplePage, getPersonDetails } from '#domains/people/queries'
import type { Actor } from '#lib/auth/actor'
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
): Promise<Result<{ person: ManagedPerson } & RsvpsOfPerson>> {
  const person = await getPersonDetails(actor, id)
  if (!person.ok) return person
  return ok({ person: person.value, ...(await getRsvpsOfPerson(actor, id)) })
}
