import type { Actor } from '../auth/actor.ts'
import { recordAct } from '../auth/audit.ts'
import type { Privacy } from '../board/model/state.ts'
import { readBoardPrivacy, setBoardPrivacy } from '../board/privacy.ts'
import { db, type Tx } from '../db/client.ts'
import { mayEditNotes } from './policy.ts'
import { readMeeting } from './store.ts'

/** What the editor needs to say what is public. `names` are those of participants and guests. */
export type BoardRecord = Privacy & { hasNotes: boolean; names: string[] }

/** What an event's board shows beside the published notes. Null unless the actor edits those notes. */
export async function getBoardRecord(actor: Actor, eventId: string): Promise<BoardRecord | null> {
  const meeting = await readMeeting(db(), { id: eventId })
  if (!meeting || !mayEditNotes(actor, meeting)) return null
  const line = await db().line.findFirst({ where: { boardId: eventId, removed: false }, select: { id: true } })
  const people = await db().$queryRaw<{ name: string }[]>`
    SELECT "name" FROM "Participant" WHERE "boardId" = ${eventId}::uuid
    UNION SELECT p."name" FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
      WHERE r."eventId" = ${eventId}::uuid AND r."status" = 'going'`
  return { ...(await readBoardPrivacy(db(), eventId)), hasNotes: line !== null, names: people.map(({ name }) => name) }
}

/** Applies the choices that come with a save of the notes. The caller checks who may. */
export async function keepPrivacy(tx: Tx, actor: Actor, eventId: string, privacy: Partial<Privacy>): Promise<void> {
  if (await setBoardPrivacy(tx, eventId, privacy))
    await recordAct(tx, actor, { act: 'notes-privacy-changed', subject: 'notes', subjectId: eventId })
}
