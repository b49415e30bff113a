import type { Id, Privacy } from '#domains/board/model/state'
import { type Attendee, seesNotes, viewKind } from '#domains/board/rules/policy'
import { epochMsSql } from '#domains/board/store/sql-tables-and-upserts'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

type Standing = Privacy & Attendee & { moderator: boolean }

/** Whether the board would show its notes to this person, for what quotes them elsewhere. */
export async function mayReadBoardNotes(tx: Tx, eventId: Id, personId: Id): Promise<boolean> {
  const [standing] = await tx.$queryRaw<Standing[]>`
    SELECT e."notesHidden", e."chathamHouse", belongs_to_room(e."id", p."id") AS "belongs",
      p."role" = 'organizer' OR a."moderates" IS TRUE
        OR EXISTS (SELECT FROM "EventModerator" m WHERE m."eventId" = e."id" AND m."personId" = p."id") AS "moderator",
      e."checkInsRead"
        AND EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = e."id" AND r."personId" = p."id" AND r."cameAt" IS NOT NULL) AS "checkedIn",
      CASE WHEN a."id" IS NOT NULL THEN json_build_object('attended', a."attended", 'attendedEarly', a."attendedEarly",
        'letIn', a."letIn", 'removedAt', ${Prisma.raw(epochMsSql('a."removedAt"'))}) END AS "participant"
    FROM "Event" e JOIN "Person" p ON p."id" = ${personId}::uuid
      LEFT JOIN "Participant" a ON a."boardId" = e."id" AND a."personId" = p."id"
    WHERE e."id" = ${eventId}::uuid`
  if (!standing) return false

  const board = { stage: 'closed', settings: standing } as const
  return seesNotes(board, viewKind(board, standing))
}
