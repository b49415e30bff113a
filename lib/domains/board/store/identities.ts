import type { Id } from '#domains/board/model/state'
import { staysOpenMs } from '#domains/events/meeting-links/api'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'

/** A person who is known by their session or their seat. `moderator` is true for organizers and this event's moderators. */
export type Identity = {
  personId: Id
  name: string
  organizer: boolean
  moderator: boolean
  /** The person has a confirmed RSVP for the event. */
  going: boolean
  checkedIn?: boolean
  /** See `Attendee`. */
  belongs?: boolean
  membersOnly?: boolean
  /** The person's RSVP still awaits an organizer's approval. */
  unapproved?: boolean
  nameHidden: boolean
  /** The request comes from the page of their RSVP link, and they aren't signed in. */
  byRsvpLink?: boolean
  /**
   * Set if they are known only by their seat, which makes no one an organizer or moderator. `hasRole`: they are one when
   * signed in. `expired`: their link to the call no longer works.
   */
  seat?: { generation: number; hasRole: boolean; expired: boolean }
}

export type IdentityRow = Omit<Identity, 'seat'> & { id: Id; generation: number | null; expired: boolean }

/** The people behind these sessions and RSVPs, by those ids. Leaves out sessions and RSVPs that have ended. */
export async function readIdentities(tx: Tx, boardId: Id, ids: readonly Id[]): Promise<ReadonlyMap<Id, Identity>> {
  if (ids.length === 0) return new Map()

  return identitiesOfRows(await tx.$queryRaw<IdentityRow[]>`${prepared} ${identityRowsSql(boardId, ids)}`)
}

export function identityRowsSql(boardId: Id, ids: readonly Id[]): Prisma.Sql {
  return Prisma.sql`
    SELECT c."id", c."generation", p."id" AS "personId", p."name", p."role" = 'organizer' AS "organizer",
      p."role" = 'organizer' OR m."personId" IS NOT NULL AS "moderator",
      r."status" IS NOT DISTINCT FROM 'going' AS "going", r."awaitsApproval" IS TRUE AS "unapproved",
      r."cameAt" IS NOT NULL AND e."checkInsRead" AS "checkedIn", p."nameHidden",
      belongs_to_room(${boardId}::uuid, p."id") AS "belongs", EXISTS (SELECT FROM "Site" WHERE "access" = 'members') AS "membersOnly",
      e."overAt" + ${staysOpenMs}::int * interval '1 millisecond' <= clock_timestamp() AS "expired"
    FROM (
      SELECT "id", "personId", NULL::int AS "generation" FROM "Session"
       WHERE "id" = ANY(${ids}::uuid[]) AND "expiresAt" > clock_timestamp()
      UNION ALL
      SELECT "id", "personId", "generation" FROM "Rsvp"
       WHERE "id" = ANY(${ids}::uuid[]) AND "eventId" = ${boardId}::uuid AND "status" <> 'cancelled'
    ) c JOIN "Person" p ON p."id" = c."personId"
    LEFT JOIN "Rsvp" r ON r."personId" = p."id" AND r."eventId" = ${boardId}::uuid
    LEFT JOIN "Event" e ON e."id" = r."eventId"
    LEFT JOIN "EventModerator" m ON m."personId" = p."id" AND m."eventId" = ${boardId}::uuid
    WHERE p."removedAt" IS NULL`
}

export function identitiesOfRows(rows: readonly IdentityRow[]): ReadonlyMap<Id, Identity> {
  return new Map(rows.map((row) => [row.id, identityOfRow(row)]))
}

function identityOfRow({ id: _id, generation, expired, ...person }: IdentityRow): Identity {
  if (generation === null) return person
  return { ...person, organizer: false, moderator: false, seat: { generation, hasRole: person.moderator, expired } }
}
