import { mayEditEvents } from '#domains/events/policy'
import { getSite } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { describeStartsForGuests, type LocalStartSummary, type ZoneCount } from './rules-time-zones.ts'

/** Describes the new start times of these events in their guests' time zones. Empty except for organizers. */
export async function describeStartsInGuestZones(
  actor: Actor,
  events: readonly { id: string; startsAt: Date; timeZone: string }[],
): Promise<LocalStartSummary[]> {
  if (events.length === 0 || !mayEditEvents(actor)) return []
  const [zones, { hourCycle }] = await Promise.all([countGuestsByTimeZone(events.map(({ id }) => id)), getSite()])
  return describeStartsForGuests(
    events.map((event) => ({ ...event, zones: zones.get(event.id) ?? [] })),
    hourCycle,
  )
}

/** Includes guests without a seat. The zone in a person's settings overrides the one that their browser reported. */
async function countGuestsByTimeZone(eventIds: readonly string[]): Promise<ReadonlyMap<string, ZoneCount[]>> {
  const rows = await db().$queryRaw<(ZoneCount & { id: string })[]>`
    SELECT r."eventId" AS "id", coalesce(p."timeZone", r."timeZone") AS "timeZone", count(*)::int AS "guests"
      FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
     WHERE r."eventId" = ANY (${[...eventIds]}::uuid[]) AND r."status" <> 'cancelled'
       AND coalesce(p."timeZone", r."timeZone") IS NOT NULL
     GROUP BY 1, 2`
  return Map.groupBy(rows, ({ id }) => id)
}
