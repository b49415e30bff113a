import { type Board, type Id, type Instant, type Meeting, meetingHasEnded } from '#domains/board/model/state'
import type { MeetingTimes } from '#domains/board/rules/meeting-time'
import type { EventStatus } from '#domains/events/rules-status'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { offsetsAround } from '#lib/time/zone-rules'
import { boardFromRows, type StoredBoardRow } from './board-row-mapping.ts'
import { type Identity, type IdentityRow, identitiesOfRows, identityRowsSql } from './identities.ts'
import {
  actTable,
  boardColumns,
  epochMsSql,
  jsonObjectSql,
  lineTable,
  participantTable,
  roundTable,
  topicColumns,
} from './sql-tables-and-upserts.ts'

/** A board, its event's status and the database's time, all read in one statement. */
export type StoredBoard = {
  board: Board
  status: EventStatus
  now: Instant
  /** The meeting has ended (see `meetingHasEnded`). */
  over: boolean
  joinCode: string | null
  meeting: Meeting
  /** The event's revision. It changes with every edit, for example of the title or time. */
  revision: number
}

/** The stored record of an accepted command, from which a retry gets the same answer. */
export type AcceptedCommand = { participantId: Id | null; bodyHash: string; answer: Answer; at: Instant }

/**
 * The answer to an accepted command. `participantId` is the sender, or null if the server sent the command itself.
 * `joined` is set only in the first answer to a join, not on retries. `seatBrowser` answers a join with a seat, for its cookie.
 * `wrongCode` marks a join that needed no code, and had a wrong one.
 */
export type Answer = {
  version: number
  participantId: Id | null
  guest: boolean
  joined?: true
  seatBrowser?: string
  wrongCode?: true
}

/** Locks a board until commit. False if there is no such board. Every change to a board needs this lock. */
export async function lockBoard(tx: Tx, boardId: Id): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`SELECT 1 FROM "Board" WHERE "id" = ${boardId}::uuid FOR UPDATE`
  return rows.length === 1
}

/** The status of the event with this id, even if it has no board yet. Null if there is no such event. */
export async function readEventStatus(tx: Tx, boardId: Id): Promise<EventStatus | null> {
  const event = await tx.event.findUnique({ where: { id: boardId }, select: { status: true } })
  return event?.status ?? null
}

export async function findEventByJoinCode(
  tx: Tx,
  joinCode: string,
): Promise<{ slug: string; status: EventStatus } | null> {
  const board = await tx.board.findUnique({
    where: { joinCode },
    select: { event: { select: { slug: true, status: true } } },
  })
  return board?.event ?? null
}

type LockedVersion = Pick<StoredBoard, 'status' | 'now'> & {
  meeting: MeetingTimes
  version: number
  repeats: boolean
  people: ReadonlyMap<Id, Identity>
}

/**
 * Locks a board without waiting. Returns null if the board is locked or missing. Otherwise returns its version, the
 * event's state, the database's time, whether any of `commandIds` was accepted before, and the people behind `senderIds`.
 * All this is read as of the statement's start, so a wait for the lock could hide a sign-out: keep SKIP LOCKED.
 * If the version is not the one the caller expects, another transaction has committed, and the rest may be outdated.
 */
export async function tryLockBoard(
  tx: Tx,
  boardId: Id,
  commandIds: readonly Id[],
  senderIds: readonly Id[],
): Promise<LockedVersion | null> {
  const people =
    senderIds.length > 0
      ? Prisma.sql`(SELECT json_agg(sender) FROM (${identityRowsSql(boardId, senderIds)}) sender)`
      : Prisma.sql`NULL::json`
  const rows = await tx.$queryRaw<(Omit<LockedVersion, 'people'> & { people: IdentityRow[] | null })[]>`
    ${prepared} SELECT b."version", e."status"::text AS "status", ${people} AS "people",
      json_build_object('startsAt', e."startsAt", 'endsAt', e."endsAt", 'overAt', e."overAt",
        'hasTime', e."startTime" IS NOT NULL, 'hasNotes', event_has_published_notes(e."id")) AS "meeting",
      (extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "now",
      EXISTS (SELECT 1 FROM "BoardCommand"
        WHERE "boardId" = ${boardId}::uuid AND "commandId" = ANY(${commandIds}::uuid[])) AS "repeats"
    FROM "Board" b JOIN "Event" e ON e."id" = b."id" WHERE b."id" = ${boardId}::uuid FOR UPDATE OF b SKIP LOCKED`
  const row = rows[0]
  return row ? { ...row, now: Math.floor(row.now), people: identitiesOfRows(row.people ?? []) } : null
}

const PRIVACY = { notesHidden: 'e."notesHidden"', chathamHouse: 'e."chathamHouse"' }
const CARRIED = {
  carried: `CASE WHEN "carriedTopicId" IS NOT NULL THEN
    json_build_object('boardId', "carriedBoardId", 'topicId', "carriedTopicId", 'own', "carriedOwn") END`,
}
/** SQL for a participant's name: their account's current name, unless they have none or chose one for this board. */
const NAME = {
  name: `coalesce((SELECT q."name" FROM "Person" q WHERE q."id" = "Participant"."personId" AND NOT "hasBoardName"), "name")`,
}

/**
 * Reads a whole board in one statement, so the result is consistent without a lock. Topics and lines are in order of
 * position, participants in the order in which they joined.
 */
export async function readBoard(tx: Tx, boardId: Id): Promise<StoredBoard | null> {
  const rows = await tx.$queryRaw<{ found: StoredBoardRow }[]>`
    ${prepared} SELECT json_build_object(
      'status', e."status",
      'now', ${Prisma.raw(epochMsSql('clock_timestamp()'))},
      'joinCode', b."joinCode",
      'revision', e."revision",
      'meeting', json_build_object('title', e."title", 'startsAt', e."startsAt", 'endsAt', e."endsAt", 'overAt', e."overAt",
        'hasTime', e."startTime" IS NOT NULL, 'timeZone', e."timeZone", 'mode', e."mode", 'hasNotes', event_has_published_notes(e."id"),
        'notesAreComing', notes_are_coming(e."id"), 'isDraft', NOT event_is_public(e)),
      'own', ${jsonObjectSql(boardColumns.own, {}, 'b')},
      'settings', ${jsonObjectSql(boardColumns.settings, PRIVACY, 'b')},
      'parts', ${jsonObjectSql(boardColumns.parts, {}, 'b')},
      'topics', (SELECT json_agg(${jsonObjectSql(topicColumns, CARRIED)} ORDER BY "position")
        FROM "Topic" WHERE "boardId" = b."id"),
      'votes', (SELECT json_agg(json_build_array("participantId", "topicId", "votes"))
        FROM "Vote" WHERE "boardId" = b."id"),
      'merged', (SELECT json_agg(json_build_array("topicId", "participantId", "moved", "released"))
        FROM "MergedVote" WHERE "boardId" = b."id"),
      'rounds', (SELECT json_agg(${jsonObjectSql(roundTable.columns)} ORDER BY "openedAt", "id")
        FROM "Round" WHERE "boardId" = b."id"),
      'thumbs', (SELECT json_agg(json_build_array("roundId", "participantId", "value"))
        FROM "Thumb" WHERE "boardId" = b."id"),
      'lines', (SELECT json_agg(${jsonObjectSql(lineTable.columns)} ORDER BY "position")
        FROM "Line" WHERE "boardId" = b."id"),
      'participants', (SELECT json_agg(${jsonObjectSql(participantTable.columns, NAME)} ORDER BY "joinedAt", "id")
        FROM "Participant" WHERE "boardId" = b."id"),
      'acts', (SELECT json_agg(${jsonObjectSql(actTable.columns)} ORDER BY "position")
        FROM "BoardAct" WHERE "boardId" = b."id")
    ) AS found
    FROM "Board" b JOIN "Event" e ON e."id" = b."id" WHERE b."id" = ${boardId}::uuid`
  const found = rows[0]?.found
  if (!found) return null
  const { status, now, joinCode, meeting, revision } = found
  return {
    board: boardFromRows(found),
    status,
    now,
    over: meetingHasEnded(meeting, now),
    joinCode,
    meeting: { ...meeting, offsets: offsetsAround([new Date(meeting.startsAt)], meeting.timeZone) },
    revision,
  }
}

export async function readAcceptedCommands(
  tx: Tx,
  boardId: Id,
  commandIds: readonly Id[],
): Promise<ReadonlyMap<Id, AcceptedCommand>> {
  if (commandIds.length === 0) return new Map()
  const rows = await tx.$queryRaw<(AcceptedCommand & { commandId: Id })[]>`
    SELECT "commandId", "participantId", "bodyHash", "answer", (extract(epoch FROM "at") * 1000)::float8 AS "at"
    FROM "BoardCommand" WHERE "boardId" = ${boardId}::uuid AND "commandId" = ANY(${commandIds}::uuid[])`
  return new Map(rows.map(({ commandId, ...accepted }) => [commandId, accepted]))
}

/**
 * The boards on which this person's name is hidden, or shown if `hidden` is false. They are sorted by id, so that
 * locking them in order can't deadlock (rule 1 in docs/architecture.md).
 */
export async function findBoardIdsByNameVisibility(
  tx: Tx,
  personId: Id,
  hidden: boolean,
): Promise<{ boardId: Id; participantId: Id }[]> {
  const rows = await tx.participant.findMany({
    where: { personId, hidden },
    select: { boardId: true, id: true },
    orderBy: { boardId: 'asc' },
  })
  return rows.map(({ boardId, id: participantId }) => ({ boardId, participantId }))
}

/** The boards that store an old name of this person, in id order for locking (rule 1 in docs/architecture.md). */
export async function findBoardIdsWithOutdatedName(
  tx: Tx,
  personId: Id,
): Promise<{ boardId: Id; participantId: Id }[]> {
  return tx.$queryRaw<{ boardId: Id; participantId: Id }[]>`
    SELECT p."boardId", p."id" AS "participantId" FROM "Participant" p JOIN "Person" q ON q."id" = p."personId"
    WHERE p."personId" = ${personId}::uuid AND p."name" <> q."name" AND NOT p."hasBoardName" ORDER BY p."boardId"`
}

/**
 * The ids of the connected participants: those seen by any process in the last 20 seconds, and those in `here`
 * (connected to this process). Sorted by id, because the physical row order would reveal who acted last.
 */
export async function readConnectedParticipantIds(tx: Tx, boardId: Id, here: readonly Id[]): Promise<Id[]> {
  const rows = await tx.$queryRaw<{ id: Id }[]>`
    SELECT "id" FROM "Participant" WHERE "boardId" = ${boardId}::uuid AND "removedAt" IS NULL
      AND ("seenAt" > clock_timestamp() - interval '20 seconds' OR "id" = ANY(${here}::uuid[])) ORDER BY "id"`
  return rows.map(({ id }) => id)
}

/**
 * SQL: whether participant `p` is on the call of event `e`. It goes by the person: `Rsvp.participantId` only says that a
 * guest used the same browser.
 */
const isOnCall = Prisma.sql`(e."mode" = 'online'
  OR EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = e."id" AND r."personId" = p."personId" AND r."cameOnline"))`

/** SQL: whether participant `p` takes part in event `e` in person. */
const isInPerson = Prisma.sql`((p."attended" OR p."attendedEarly") AND NOT ${isOnCall})`

/** SQL: whether votes wait for participant `p` of event `e`. A caller without a connection has left; a phone is just locked. */
const isInRoom = Prisma.sql`(greatest(p."seenAt", p."joinedAt") > clock_timestamp() - interval '1 minute'
  OR ${isInPerson})`

/** Those of these participants who are on the call, in id order. */
export async function readParticipantsOnCall(tx: Tx, boardId: Id, among: readonly Id[]): Promise<Id[]> {
  const rows = await tx.$queryRaw<{ id: Id }[]>`
    SELECT p."id" FROM "Participant" p JOIN "Event" e ON e."id" = p."boardId"
    WHERE p."boardId" = ${boardId}::uuid AND p."id" = ANY(${among}::uuid[]) AND ${isOnCall} ORDER BY p."id"`
  return rows.map(({ id }) => id)
}

/** Those of these participants who don't take part in person, in id order. */
export async function readParticipantsNotInPerson(tx: Tx, boardId: Id, among: readonly Id[]): Promise<Id[]> {
  const rows = await tx.$queryRaw<{ id: Id }[]>`
    SELECT p."id" FROM "Participant" p JOIN "Event" e ON e."id" = p."boardId"
    WHERE p."boardId" = ${boardId}::uuid AND p."id" = ANY(${among}::uuid[]) AND NOT ${isInPerson} ORDER BY p."id"`
  return rows.map(({ id }) => id)
}

/** The room, for which voting and a thumb vote wait. It always has those who are connected to this process (`here`). */
export async function readQuorumParticipants(tx: Tx, boardId: Id, here: readonly Id[]): Promise<Id[]> {
  const rows = await tx.$queryRaw<{ id: Id }[]>`
    SELECT p."id" FROM "Participant" p JOIN "Event" e ON e."id" = p."boardId"
    WHERE p."boardId" = ${boardId}::uuid AND (p."id" = ANY(${here}::uuid[]) OR ${isInRoom})`
  return rows.map(({ id }) => id)
}

/** SQL: whether a person is an organizer or a moderator of the event. `q` is Person, `m` is EventModerator. */
const isEventModeratorSql = Prisma.sql`(m."personId" IS NOT NULL OR q."role" = 'organizer')`

/** SQL: how long no moderator has been connected, in ms, counted from the start of the meeting at the earliest. */
const awayMs = Prisma.sql`(
  SELECT CASE WHEN e."startsAt" > clock_timestamp() THEN NULL ELSE round(extract(epoch FROM clock_timestamp()
      - greatest(e."startsAt", max(p."seenAt"))) * 1000)::float8 END
  FROM "Participant" p LEFT JOIN "Person" q ON q."id" = p."personId"
    LEFT JOIN "EventModerator" m ON m."personId" = p."personId" AND m."eventId" = b."id"
  WHERE p."boardId" = b."id" AND p."removedAt" IS NULL
    AND (p."moderates" OR p."id" = b."deputyId" OR ${isEventModeratorSql}))`

/** How long no moderator has been connected to the board, in ms. Null before the meeting starts. */
export async function readModeratorAwayMs(tx: Tx, boardId: Id): Promise<number | null> {
  const rows = await tx.$queryRaw<{ awayMs: number | null }[]>`
    SELECT ${awayMs} AS "awayMs" FROM "Board" b JOIN "Event" e ON e."id" = b."id" WHERE b."id" = ${boardId}::uuid`
  return rows[0]?.awayMs ?? null
}

/** The participants who are organizers or moderators of the event, as opposed to those made moderators on the board. */
export async function readEventModerators(tx: Tx, boardId: Id): Promise<ReadonlySet<Id>> {
  const rows = await tx.$queryRaw<{ id: Id }[]>`
    SELECT p."id" FROM "Participant" p JOIN "Person" q ON q."id" = p."personId"
      LEFT JOIN "EventModerator" m ON m."personId" = p."personId" AND m."eventId" = p."boardId"
    WHERE p."boardId" = ${boardId}::uuid AND ${isEventModeratorSql}`
  return new Set(rows.map(({ id }) => id))
}

/** A board's version and its connected participants, for presence and for detecting missed notifications. */
export type PresenceRow = {
  boardId: Id
  /** How long no moderator or acting moderator has been connected, in ms. Null before the meeting starts. */
  awayMs: number | null
  version: number
  status: EventStatus
  revision: number
  hasNotes: boolean
  notesAreComing: boolean
  overAt: Date
  seen: [participantId: Id, agoMs: number][]
  /** As `readQuorumParticipants`, except for those who have only just connected. */
  inRoom: Id[]
}

/**
 * Marks the participants in `here` as seen now, and returns who is connected to each board, in one statement. Rows are
 * locked in id order, so that processes cannot deadlock.
 */
export async function recordPresence(
  tx: Tx,
  boardIds: readonly Id[],
  here: readonly { boardId: Id; participantId: Id }[],
): Promise<PresenceRow[]> {
  return tx.$queryRaw<PresenceRow[]>`
    WITH here AS (
      SELECT p."boardId", p."id" FROM "Participant" p
      JOIN unnest(${here.map((person) => person.boardId)}::uuid[], ${here.map((person) => person.participantId)}::uuid[])
        AS h(board, id) ON h.board = p."boardId" AND h.id = p."id"
      ORDER BY p."boardId", p."id" FOR NO KEY UPDATE OF p
    ), touched AS (
      UPDATE "Participant" p SET "seenAt" = clock_timestamp() FROM here
      WHERE p."boardId" = here."boardId" AND p."id" = here."id"
    )
    SELECT b."id" AS "boardId", b."version", e."status"::text AS "status", e."revision", event_has_published_notes(e."id") AS "hasNotes",
      notes_are_coming(e."id") AS "notesAreComing", e."overAt", ${awayMs} AS "awayMs", coalesce(
      (SELECT json_agg(json_build_array(p."id",
          round(extract(epoch FROM clock_timestamp() - p."seenAt") * 1000)::int))
        FROM "Participant" p WHERE p."boardId" = b."id" AND p."removedAt" IS NULL
          AND p."seenAt" > clock_timestamp() - interval '20 seconds'), '[]') AS "seen",
      ARRAY(SELECT p."id"::text FROM "Participant" p WHERE p."boardId" = b."id" AND ${isInRoom}) AS "inRoom"
    FROM "Board" b JOIN "Event" e ON e."id" = b."id" WHERE b."id" = ANY(${boardIds}::uuid[])`
}
