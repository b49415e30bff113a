import type { Actor } from '#lib/auth/actor'
import type { PastSeat } from '#lib/events/guests/store'
import { listPastEventsOfGuest } from '#lib/events/guests/store'
import { countReportReaders } from '#lib/people/conduct-reports'
import { getPersonDetails } from '#lib/people/queries'
import type { ManagedPerson } from '#lib/people/view-people-list'
import { ok, type Result } from '#lib/result'
import { listMyRsvps, type MyRsvp } from './store-read.ts'

/** A person, their RSVPs to upcoming events, and their past ones. For organizers. */
export async function getPersonForOrganizer(
  actor: Actor,
  id: string,
): Promise<Result<{ person: ManagedPerson; onlyOrganizer: boolean; rsvps: MyRsvp[]; past: PastSeat[] }>> {
  const person = await getPersonDetails(actor, id)
  if (!person.ok) return person
  const onlyOrganizer = person.value.role === 'organizer' && (await countReportReaders(actor)) === 1
  return ok({
    person: person.value,
    onlyOrganizer,
    rsvps: await listMyRsvps(id),
    past: await listPastEventsOfGuest(id),
  })
}
