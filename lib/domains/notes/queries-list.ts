import { attendanceCount } from '#domains/events/attendance/store'
import { coverJson, generatedCoverJson } from '#domains/events/pictures/store'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import {
  type ListedMeeting,
  type MeetingNotes,
  type MeetingRow,
  type MeetingsPage,
  maxWithoutNotes,
  meetingsInFull,
  meetingsPerPage,
  needsWholeNotes,
  splitLatestFromRest,
  toListedMeeting,
} from './view-list.ts'

// The list of notes. Drafts are never included, not even for organizers.

/** A page of past meetings, with or without notes. The first page has the latest with notes in full, however old. */
export async function getPastMeetingsPage(page: number): Promise<MeetingsPage> {
  const skip = (page - 1) * meetingsPerPage
  const rows = await listMeetingRows(db(), { countInFull: meetingsInFull, skip, take: meetingsPerPage + 1 })
  const meetings = await toListByDate(db(), rows.slice(0, meetingsPerPage))
  return { meetings, hasOlder: rows.length > meetingsPerPage }
}

/** The latest meeting with notes in full, after a few newer ones without. If there is none, the last few that were held. */
export async function getLatestMeetings(): Promise<ListedMeeting[]> {
  const rows = await listMeetingRows(db(), { countInFull: 1, take: 1 + maxWithoutNotes, onlyHeld: true })
  return splitLatestFromRest(await toListByDate(db(), rows)).latest
}

/** The whole list, for the static site. */
export async function listAllMeetings(tx: Tx): Promise<ListedMeeting[]> {
  return toListByDate(tx, await listMeetingRows(tx, { countInFull: meetingsInFull }))
}

/** The rows as the list shows them, latest first. */
async function toListByDate(tx: Tx, rows: readonly MeetingRow[]): Promise<ListedMeeting[]> {
  const ids = rows.filter(needsWholeNotes).map(({ id }) => id)
  const notes = await readNotesByEvent(tx, ids)

  return rows.map((row) => toListedMeeting(row, notes.get(row.id))).sort((a, b) => +b.startsAt - +a.startsAt)
}

async function readNotesByEvent(tx: Tx, ids: readonly string[]): Promise<Map<string, MeetingNotes>> {
  if (ids.length === 0) return new Map()

  const rows = await tx.$queryRaw<(MeetingNotes & { id: string })[]>`
    SELECT e."id", notes."tree", notes."photos" -> 0 AS "photo", ${attendanceCount} AS "came", search_hidden_phrases(e."id") AS "hidden"
      FROM "Event" e JOIN "Notes" notes ON notes."eventId" = e."id" AND notes."status" = 'published'
     WHERE e."id" = ANY(${ids}::uuid[])`
  return new Map(rows.map(({ id, ...notes }) => [id, notes]))
}

/** Without `take`, there is no limit. `onlyHeld` leaves out events that were canceled or aren't over. */
type MeetingsRange = { countInFull: number; skip?: number; take?: number; onlyHeld?: boolean }

/**
 * Public events that are over or have published notes, with their covers and the topics of those notes. The meetings in
 * full come first, so that the first page has them and no other page repeats them. The rest follow, latest first.
 */
async function listMeetingRows(tx: Tx, range: MeetingsRange): Promise<MeetingRow[]> {
  const { countInFull, skip = 0, take = null, onlyHeld = false } = range
  const isOver = Prisma.sql`e."overAt" <= clock_timestamp()`
  const isListed = onlyHeld
    ? Prisma.sql`event_is_published(e) AND ${isOver}`
    : Prisma.sql`event_is_public(e) AND (${isOver} OR n."eventId" IS NOT NULL)`
  const latestWithNotes = Prisma.sql`
    SELECT e."id" FROM "Event" e JOIN "Notes" n ON n."eventId" = e."id" AND n."status" = 'published'
     WHERE ${isListed} ORDER BY e."startsAt" DESC, e."id" LIMIT ${countInFull}::int`

  return tx.$queryRaw<MeetingRow[]>`
    SELECT m.*, (
      SELECT coalesce(json_agg(json_build_object(
               'title', t."title", 'slug', t."slug", 'firstBlock', t."firstBlock", 'lastBlock', t."lastBlock") ORDER BY t."position"), '[]')
        FROM "NotesTopic" t WHERE t."eventId" = m."id" AND m."hasNotes") AS "topics", (
      SELECT json_build_object('title', e."title", 'cover', ${coverJson}, 'generatedCover', ${generatedCoverJson})
        FROM "Event" e WHERE e."id" = m."id") AS "covered", notes_are_coming(m."id") AS "notesAreComing", NOT m."hasNotes" AND EXISTS (
      SELECT FROM "Board" b JOIN "Topic" t ON t."boardId" = b."id"
       WHERE b."id" = m."id" AND b."stage" = 'closed'
         AND t."status" NOT IN ('merged', 'removed') AND NOT t."hidden" AND NOT t."takenBack") AS "hasNotesOnBoard"
      FROM (
        SELECT e."id", e."slug", e."title", e."status"::text AS "status", e."startsAt", e."timeZone", left(e."date", 4) AS "year",
               n."eventId" IS NOT NULL AS "hasNotes", e."id" IN (${latestWithNotes}) AS "isInFull"
          FROM "Event" e LEFT JOIN "Notes" n ON n."eventId" = e."id" AND n."status" = 'published'
         WHERE ${isListed}
         ORDER BY "isInFull" DESC, e."startsAt" DESC, e."id" OFFSET ${skip} LIMIT ${take}::int) m
     ORDER BY m."isInFull" DESC, m."startsAt" DESC, m."id"`
}
