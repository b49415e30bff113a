import type { Actor } from '../auth/actor.ts'
import { recordAct } from '../auth/audit.ts'
import type { Privacy } from '../board/model/state.ts'
import { readPrivacy, setPrivacy } from '../board/privacy.ts'
import { type Attendee, tookPart } from '../board/rules/policy.ts'
import { db, type Tx } from '../db/client.ts'
import { mayEditNotes } from './policy.ts'
import { readMeeting } from './store.ts'

/** What the editor needs to say what is public. `names` are those to point out under the Chatham House Rule. */
export type BoardRecord = Privacy & { hasNotes: boolean; eventIsDraft: boolean; names: string[] }

/** What an event's board shows beside the published notes. Null unless the actor edits those notes. */
export async function getBoardRecord(actor: Actor, eventId: string): Promise<BoardRecord | null> {
  const meeting = await readMeeting(db(), { id: eventId })
  if (!meeting || !mayEditNotes(actor, meeting)) return null
  const line = await db().line.findFirst({ where: { boardId: eventId, removed: false }, select: { id: true } })
  const people = (await readPeople(eventId)).filter((one) => tookPart(one) || one.mayHaveCome)
  return {
    ...(await readPrivacy(db(), eventId)),
    hasNotes: line !== null,
    eventIsDraft: meeting.event.status === 'draft',
    names: [...new Set(people.map(({ name }) => name))],
  }
}

/**
 * Everyone who is known at an event, under each of their names. Many meetings have no check-in, and people can speak without
 * touching the board. So someone `mayHaveCome` if they had a seat or a role, joined the board before the end, or wrote on it.
 */
function readPeople(eventId: string): Promise<(Attendee & { name: string; mayHaveCome: boolean })[]> {
  return db().$queryRaw`
    WITH known AS (
      SELECT a."personId", a."name", false AS "checkedIn",
          jsonb_build_object('removedAt', NULL, 'attended', a."attended") AS "participant",
          a."joinedAt" < e."endsAt"
            OR a."id" IN (SELECT "authorId" FROM "Topic" WHERE "boardId" = e."id")
            OR EXISTS (SELECT FROM "Line" l WHERE l."boardId" = e."id" AND a."id" IN (l."authorId", l."ownerId")) AS "mayHaveCome"
        FROM "Participant" a JOIN "Event" e ON e."id" = a."boardId" WHERE e."id" = ${eventId}::uuid
      UNION ALL SELECT "personId", "doorName", "cameAt" IS NOT NULL, NULL, "status" = 'going'
        FROM "Rsvp" WHERE "eventId" = ${eventId}::uuid
      UNION ALL SELECT NULL, "name", true, NULL, true FROM "WalkIn" WHERE "eventId" = ${eventId}::uuid
      UNION ALL SELECT "personId", NULL, false, NULL, true FROM "EventRole" WHERE "eventId" = ${eventId}::uuid
      UNION ALL SELECT "personId", NULL, false, NULL, true FROM "EventModerator" WHERE "eventId" = ${eventId}::uuid
    )
    SELECT n."name", k."checkedIn", k."participant", k."mayHaveCome"
      FROM known k LEFT JOIN "Person" p ON p."id" = k."personId", LATERAL (VALUES (k."name"), (p."name")) n("name")
     WHERE n."name" <> '' ORDER BY n."name"`
}

/** Applies the choices that come with a save of the notes. The caller checks who may. */
export async function keepPrivacy(tx: Tx, actor: Actor, eventId: string, privacy: Partial<Privacy>): Promise<void> {
  if (await setPrivacy(tx, eventId, privacy))
    await recordAct(tx, actor, { act: 'notes-privacy-changed', subject: 'notes', subjectId: eventId })
}
