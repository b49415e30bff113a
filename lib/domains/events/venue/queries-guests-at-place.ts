import { mayEditEvents } from '#domains/events/policy'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'

export type EventAtPlace = Pick<Event, 'id' | 'seriesId' | 'title' | 'startsAt' | 'timeZone'>

/** Guests of later events get the directions in their reminders anyway. */
const maxEvents = 3

/**
 * The next events at a place whose guests were emailed its directions with their seat. Empty for everyone but organizers.
 * @param firstId - an event to list first, however late it is
 */
export async function getEventsWithGuestsAt(actor: Actor, place: string, firstId: string): Promise<EventAtPlace[]> {
  if (!mayEditEvents(actor)) return []

  return db().$queryRaw`
    SELECT e."id", e."seriesId", e."title", e."startsAt", e."timeZone" FROM "Event" e
     WHERE e."place" = ${place} AND e."mode" <> 'online' AND event_is_published_and_upcoming(e, now())
       AND EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = e."id" AND r."status" = 'going' AND NOT r."invitationDue"
         AND (NOT e."separateSeats" OR r."mode" IS DISTINCT FROM 'online'))
     ORDER BY e."id" <> ${firstId}::uuid, e."startsAt" LIMIT ${maxEvents}`
}
