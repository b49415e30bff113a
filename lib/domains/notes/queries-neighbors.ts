import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

/** `day` is the meeting's date, `YYYY-MM-DD`. */
export type NeighborMeeting = { slug: string; title: string; day: string }

export type NeighborMeetings = { previous: NeighborMeeting | null; next: NeighborMeeting | null }

/** The nearest meetings with published notes before and after an event, in the order of the list of notes. */
export async function getNeighborMeetings(eventId: string): Promise<NeighborMeetings> {
  const nearest = (beyond: Prisma.Sql, order: Prisma.Sql) => Prisma.sql`(
    SELECT json_build_object('slug', e."slug", 'title', e."title", 'day', e."date")
      FROM "Event" e JOIN "Notes" n ON n."eventId" = e."id" AND n."status" = 'published'
     WHERE event_is_public(e) AND (e."startsAt", here."id") ${beyond} (here."startsAt", e."id")
     ORDER BY ${order} LIMIT 1)`

  const [row] = await db().$queryRaw<NeighborMeetings[]>`
    SELECT ${nearest(Prisma.sql`<`, Prisma.sql`e."startsAt" DESC, e."id"`)} AS "previous",
           ${nearest(Prisma.sql`>`, Prisma.sql`e."startsAt", e."id" DESC`)} AS "next"
      FROM "Event" here WHERE here."id" = ${eventId}::uuid`
  return row ?? { previous: null, next: null }
}
