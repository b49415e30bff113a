import type { Actor } from '../auth/actor.ts'
import { getDeskPerson } from '../people/queries.ts'
import { countReaders } from '../people/reports/queries.ts'
import type { DeskPerson } from '../people/view-organizers.ts'
import { ok, type Result } from '../result.ts'
import type { PastSeat } from './guests/store.ts'
import { listPastSeats } from './guests/store.ts'
import { listMyRsvps, type MyRsvp } from './store-read.ts'

/** A person, their RSVPs to upcoming events, and their past ones. For organizers. */
export async function getPersonAtDesk(
  actor: Actor,
  id: string,
): Promise<Result<{ person: DeskPerson; onlyOrganizer: boolean; rsvps: MyRsvp[]; past: PastSeat[] }>> {
  const person = await getDeskPerson(actor, id)
  if (!person.ok) return person
  const onlyOrganizer = person.value.role === 'organizer' && (await countReaders(actor)) === 1
  return ok({ person: person.value, onlyOrganizer, rsvps: await listMyRsvps(id), past: await listPastSeats(id) })
}
