import type { Privacy } from '#domains/board/model/state'
import { readPrivacy, setPrivacy } from '#domains/board/privacy'
import { listCallUrls } from '#domains/events/meeting-links/store'
import { isPublicEvent } from '#domains/events/rules-status'
import { listSeatedGuestNames } from '#domains/events/store-guest-names'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, type Tx } from '#lib/db/client'
import { mayEditNotes, mayPublishNotes } from './policy.ts'
import { readEventWithNotes } from './store.ts'

/** The review and the editor list any of `names` that they find in the text. */
export type BoardPrivacyInfo = Privacy & {
  hasNotes: boolean
  eventIsDraft: boolean
  names: string[]
  /** The links to other events' calls, to warn of. Only for organizers, because moderators may not see them all. */
  callUrls: string[]
}

/** The privacy settings of an event's board, and the attendees' names. Null unless the actor may edit the notes. */
export async function getBoardPrivacyInfo(actor: Actor, eventId: string): Promise<BoardPrivacyInfo | null> {
  const meeting = await readEventWithNotes(db(), { id: eventId })
  if (!meeting || !mayEditNotes(actor, meeting)) return null
  const line = await db().line.findFirst({ where: { boardId: eventId, removed: false }, select: { id: true } })
  const names = [...(await listSeatedGuestNames(db(), actor, eventId)), ...(await listNonGuestAttendeeNames(eventId))]
  return {
    ...(await readPrivacy(db(), eventId)),
    hasNotes: line !== null,
    eventIsDraft: !isPublicEvent(meeting.event),
    names: [...new Set(names)].sort(),
    callUrls: mayPublishNotes(actor) ? (await listCallUrls(db())).filter((url) => url !== meeting.joinUrl) : [],
  }
}

/**
 * Lists the names of possible attendees other than the guests with a seat. The list is broad, because people can speak
 * without using the board: it has walk-ins, people with a role, and the board's participants.
 * Under the Chatham House Rule, it omits participants who never opened the board. They are only there because they
 * proposed a topic, which listing them would reveal.
 */
async function listNonGuestAttendeeNames(eventId: string): Promise<string[]> {
  const found = await db().$queryRaw<{ name: string }[]>`
    WITH known AS (
      SELECT a."personId", a."name" FROM "Participant" a JOIN "Event" e ON e."id" = a."boardId"
       WHERE e."id" = ${eventId}::uuid AND (a."listed" OR NOT e."chathamHouse") AND (a."attended" OR a."joinedAt" < e."overAt"
         OR a."id" IN (SELECT "authorId" FROM "Topic" WHERE "boardId" = e."id")
         OR EXISTS (SELECT FROM "Line" l WHERE l."boardId" = e."id" AND a."id" IN (l."authorId", l."ownerId")))
      UNION ALL SELECT NULL, "name" FROM "WalkIn" WHERE "eventId" = ${eventId}::uuid
      UNION ALL SELECT "personId", NULL FROM "EventRole" WHERE "eventId" = ${eventId}::uuid
      UNION ALL SELECT "personId", NULL FROM "EventModerator" WHERE "eventId" = ${eventId}::uuid
    )
    SELECT n."name" FROM known k LEFT JOIN "Person" p ON p."id" = k."personId", LATERAL (VALUES (k."name"), (p."name")) n("name")
     WHERE n."name" <> ''`
  return found.map(({ name }) => name)
}

/** Saves the board privacy settings that were sent with the notes, and logs a change. The caller checks permission. */
export async function saveBoardPrivacy(
  tx: Tx,
  actor: Actor,
  eventId: string,
  privacy: Partial<Privacy>,
): Promise<void> {
  if (await setPrivacy(tx, eventId, privacy))
    await recordAuditEntry(tx, actor, { act: 'notes-privacy-changed', subject: 'notes', subjectId: eventId })
}
