import { type Id, takenBackTitle } from '#domains/board/model/state'
import { CARRY_OVER_LIMITS, earlierTopicKey, type Source, type Sources } from '#domains/board/rules/carry-over'
import type { TopicHistoryStep } from '#domains/board/view/topic-origin'
import type { EventStatus } from '#domains/events/rules-status'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import type { Identity } from './identities.ts'
import { epochMsSql } from './sql-tables-and-upserts.ts'

export type TopicRef = { boardId: Id; topicId: Id }

/** SQL for `authorsAreHidden` (model/state.ts). */
const authorsAreHidden = Prisma.sql`(b."authorsHidden" AND b."phase" IN ('collecting', 'voting'))`

/** SQL for topic `t` of event `e`. A topic proposed under the Chatham House Rule stays anonymous on later boards. */
const anonymous = Prisma.sql`(t."anonymous" OR e."chathamHouse") AS "anonymous"`

/** SQL for `topicBearsName` (rules/seat.ts). */
const bearsName = Prisma.sql`NOT (t."anonymous" OR t."hidden" OR t."status" IN ('removed', 'merged') OR e."chathamHouse"
  OR ${authorsAreHidden} OR b."topicsHidden" AND b."stage" = 'before' AND t."carriedTopicId" IS NULL)`

/** SQL: topic `t` of board `b` and event `e` can be carried over to event `here`, whose id is `hereId`. */
const canCarryOver = (
  hereId: Id,
) => Prisma.sql`(b."stage" = 'closed' AND event_is_published(e) AND e."startsAt" < here."startsAt"
  AND e."startsAt" > here."startsAt" - make_interval(months => ${CARRY_OVER_LIMITS.months}::int)
  AND NOT EXISTS (SELECT FROM series_apart_from(${hereId}::uuid) apart WHERE apart = e."seriesId")
  AND t."status" IN ('open', 'parked') AND NOT t."dropped" AND NOT t."hidden" AND NOT t."takenBack")`

/** SQL: the copies of topic `t` on later boards, except removed ones, and those of events that are canceled or didn't happen. */
const copies = Prisma.sql`FROM "Topic" c JOIN "Event" ce ON ce."id" = c."boardId"
  WHERE c."carriedBoardId" = t."boardId" AND c."carriedTopicId" = t."id"
    AND c."status" <> 'removed' AND NOT event_is_canceled(ce) AND (event_is_public(ce) OR ce."overAt" > now())`

/** SQL: the votes of topic `t`. */
const votes = Prisma.sql`(t."paperVotes" + counted_votes(t."boardId", t."id"))`

const unnestRefs = (refs: readonly TopicRef[]) =>
  Prisma.sql`unnest(${refs.map(({ boardId }) => boardId)}::uuid[], ${refs.map(({ topicId }) => topicId)}::uuid[])`

type SourceRow = TopicRef & Source

/**
 * Locks and reads the topics of earlier boards that may be carried over to this one. A concurrent request to carry one
 * of them to another board waits for the commit, then finds it already taken.
 */
export async function lockEarlierTopics(tx: Tx, boardId: Id, refs: readonly TopicRef[]): Promise<Sources> {
  if (refs.length === 0) return new Map()
  await tx.$queryRaw`
    SELECT 1 FROM "Topic" t JOIN ${unnestRefs(refs)} AS r(board, topic) ON t."boardId" = r.board AND t."id" = r.topic
    ORDER BY t."boardId", t."id" FOR NO KEY UPDATE OF t`
  // Read in a second statement. The locking statement can't see changes that were committed while it waited.
  const rows = await tx.$queryRaw<SourceRow[]>`
    SELECT t."boardId", t."id" AS "topicId", t."title", t."details", ${anonymous}, p."personId",
      ${canCarryOver(boardId)} AS "stays", EXISTS (SELECT 1 ${copies} AND c."boardId" <> ${boardId}::uuid) AS "taken"
    FROM ${unnestRefs(refs)} AS r(board, topic)
      JOIN "Topic" t ON t."boardId" = r.board AND t."id" = r.topic
      JOIN "Participant" p ON p."boardId" = t."boardId" AND p."id" = t."authorId"
      JOIN "Board" b ON b."id" = t."boardId" JOIN "Event" e ON e."id" = t."boardId"
      JOIN "Event" here ON here."id" = ${boardId}::uuid`
  return new Map(
    rows.map(({ boardId: from, topicId, ...source }) => [earlierTopicKey({ boardId: from, topicId }), source]),
  )
}

/** A topic that can be carried over. `personId` is its author, and `date` the day of its event. */
export type WaitingRow = TopicRef & Omit<Source, 'stays' | 'taken'> & { votes: number; date: string }

/**
 * The topics that can be carried over to this board, most votes first. If there are too many, those of the latest
 * meetings are kept. `authorId` limits the list to one person's topics. Emails list only the `last` meeting's, since the
 * group may have discussed an older one under another copy.
 */
export async function readTopicsToCarryOver(
  tx: Tx,
  boardId: Id,
  { authorId, only, from = 'all' }: { authorId?: Id; only?: TopicRef; from?: 'all' | 'last' } = {},
): Promise<WaitingRow[]> {
  const where =
    from === 'last'
      ? Prisma.sql`AND e."id" = (SELECT previous_event_id(${boardId}::uuid, with_content => true))`
      : Prisma.empty
  const whose = authorId === undefined ? Prisma.empty : Prisma.sql`AND p."personId" = ${authorId}::uuid`
  const which = only ? Prisma.sql`AND b."id" = ${only.boardId}::uuid AND t."id" = ${only.topicId}::uuid` : Prisma.empty
  const latest = await tx.$queryRaw<WaitingRow[]>`
    ${prepared} SELECT t."boardId", t."id" AS "topicId", t."title", t."details", ${anonymous}, p."personId", ${votes} AS "votes",
      e."date"
    FROM "Event" here JOIN "Event" e ON e."startsAt" < here."startsAt" JOIN "Board" b ON b."id" = e."id"
      JOIN "Topic" t ON t."boardId" = b."id"
      JOIN "Participant" p ON p."boardId" = t."boardId" AND p."id" = t."authorId"
    WHERE here."id" = ${boardId}::uuid AND ${canCarryOver(boardId)} AND NOT EXISTS (SELECT 1 ${copies}) ${whose} ${where}
      ${which}
    ORDER BY e."startsAt" DESC, e."id", "votes" DESC, t."position" LIMIT ${CARRY_OVER_LIMITS.topics}`
  return latest.toSorted((a, b) => b.votes - a.votes)
}

type EventForLeftOvers = { status: EventStatus; moderatorIds: Id[]; boardIsClosed: boolean }

/** What decides who may change the topics that an event is offered. */
export async function readEventForLeftOvers(tx: Tx, eventId: Id): Promise<EventForLeftOvers | undefined> {
  const [event] = await tx.$queryRaw<EventForLeftOvers[]>`
    SELECT e."status", ARRAY(SELECT m."personId"::text FROM "EventModerator" m WHERE m."eventId" = e."id") AS "moderatorIds",
      EXISTS (SELECT FROM "Board" b WHERE b."id" = e."id" AND b."stage" = 'closed') AS "boardIsClosed"
    FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  return event
}

/** The hash of the command that last dropped a topic. */
export async function readHashOfLastDrop(tx: Tx, { boardId, topicId }: TopicRef): Promise<string | undefined> {
  const where = { boardId, events: { array_contains: [{ type: 'topic-dropped', topicId }] } }
  return (await tx.boardCommand.findFirst({ where, orderBy: { version: 'desc' } }))?.bodyHash
}

export async function hasPersonJoinedBoard(tx: Tx, boardId: Id, personId: Id): Promise<boolean> {
  return (await tx.participant.count({ where: { boardId, personId } })) > 0
}

/** A person's topic from an earlier board, and who carried it over. `by` is null if they may not be named. */
export type CarriedTopicRow = TopicRef & { id: Id; title: string; own: boolean; by: string | null; nameHidden: boolean }

/** Which of these topics other participants can attribute to their author, by `earlierTopicKey`. */
export async function readTopicsThatBearName(tx: Tx, refs: readonly TopicRef[]): Promise<Set<string>> {
  if (refs.length === 0) return new Set()

  const rows = await tx.$queryRaw<TopicRef[]>`
    SELECT t."boardId", t."id" AS "topicId" FROM ${unnestRefs(refs)} AS r(board, topic)
      JOIN "Topic" t ON t."boardId" = r.board AND t."id" = r.topic
      JOIN "Board" b ON b."id" = t."boardId" JOIN "Event" e ON e."id" = b."id"
    WHERE ${bearsName}`
  return new Set(rows.map(earlierTopicKey))
}

/** A person's topics from earlier boards that are on this one. */
export async function readCarriedOverTopicsOfPerson(tx: Tx, boardId: Id, personId: Id): Promise<CarriedTopicRow[]> {
  return tx.$queryRaw<CarriedTopicRow[]>`
    SELECT c."id", CASE WHEN c."takenBack" THEN ${takenBackTitle()}::text ELSE c."title" END AS "title",
      t."boardId", t."id" AS "topicId", c."carriedOwn" AS "own", w."hidden" AS "nameHidden",
      CASE WHEN w."removedAt" IS NULL AND NOT ${authorsAreHidden} AND NOT e."chathamHouse" THEN nullif(w."name", '') END AS "by"
    FROM "Topic" c JOIN "Topic" t ON t."boardId" = c."carriedBoardId" AND t."id" = c."carriedTopicId"
      JOIN "Participant" p ON p."boardId" = t."boardId" AND p."id" = t."authorId"
      JOIN "Participant" w ON w."boardId" = c."boardId" AND w."id" = c."authorId"
      JOIN "Board" b ON b."id" = c."boardId" JOIN "Event" e ON e."id" = b."id"
    WHERE c."boardId" = ${boardId}::uuid AND c."status" NOT IN ('removed', 'merged') AND NOT c."hidden"
      AND p."personId" = ${personId}::uuid
    ORDER BY c."position"`
}

/** A meeting at which a topic was proposed or carried over. `step` 0 is the latest. */
export type TopicHistoryRow = TopicHistoryStep & { fromBoardId: Id; fromTopicId: Id; step: number }

const MAX_HISTORY_STEPS = 24

/** SQL for `votesAreHidden` (model/state.ts). */
const votesAreHidden = Prisma.sql`(b."votesHidden" AND (b."stage" = 'running' AND b."voting"
  OR b."sealed" AND b."phase" IN ('collecting', 'voting')))`

/** The meetings that each topic was on, oldest first. Omits drafts, hidden or removed titles, and hidden votes. */
export async function readTopicHistory(
  tx: Tx,
  refs: readonly TopicRef[],
  viewer: Pick<Identity, 'personId' | 'organizer'> | null,
): Promise<TopicHistoryRow[]> {
  if (refs.length === 0) return []
  const viewerId = Prisma.sql`${viewer?.personId ?? null}::uuid`
  return tx.$queryRaw<TopicHistoryRow[]>`
    WITH RECURSIVE chain AS (
      SELECT r.board AS "fromBoardId", r.topic AS "fromTopicId", 0 AS "step", r.board AS "boardId", r.topic AS "topicId"
      FROM ${unnestRefs(refs)} AS r(board, topic)
      UNION ALL
      SELECT c."fromBoardId", c."fromTopicId", c."step" + 1, t."carriedBoardId", t."carriedTopicId"
      FROM chain c JOIN "Topic" t ON t."boardId" = c."boardId" AND t."id" = c."topicId"
      WHERE t."carriedTopicId" IS NOT NULL AND c."step" < ${MAX_HISTORY_STEPS}
    )
    SELECT c."fromBoardId", c."fromTopicId", c."step", ${anonymous},
      CASE WHEN t."hidden" OR t."status" = 'removed' THEN NULL
        WHEN t."takenBack" THEN ${takenBackTitle()}::text ELSE t."title" END AS "title",
      p."name", p."hidden" AS "nameHidden",
      p."personId" IS NULL AS "guest", p."removedAt" IS NOT NULL AS "gone", e."title" AS "event", e."slug", e."date",
      CASE WHEN ${votesAreHidden} THEN 0
        ELSE ${votes} END AS "votes",
      event_has_published_notes(e."id") AS "notes",
      json_build_object('notesHidden', e."notesHidden", 'chathamHouse', e."chathamHouse") AS "settings",
      json_build_object(
        'moderator', ${viewer?.organizer === true}::boolean
          OR EXISTS (SELECT FROM "EventModerator" m WHERE m."eventId" = e."id" AND m."personId" = ${viewerId}),
        'checkedIn', e."checkInsRead"
          AND EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = e."id" AND r."personId" = ${viewerId} AND r."cameAt" IS NOT NULL),
        'participant', (SELECT json_build_object('attended', v."attended", 'removedAt', ${Prisma.raw(epochMsSql('v."removedAt"'))})
          FROM "Participant" v WHERE v."boardId" = e."id" AND v."personId" = ${viewerId})) AS "viewer"
    FROM chain c JOIN "Topic" t ON t."boardId" = c."boardId" AND t."id" = c."topicId"
      JOIN "Participant" p ON p."boardId" = t."boardId" AND p."id" = t."authorId"
      JOIN "Board" b ON b."id" = t."boardId" JOIN "Event" e ON e."id" = b."id" AND event_is_public(e)
    ORDER BY c."step" DESC`
}

/** The copies of this person's non-anonymous topics on other boards, if their title has not been edited. */
export async function readTopicCopies(tx: Tx, personId: Id): Promise<TopicRef[]> {
  return tx.$queryRaw<TopicRef[]>`
    WITH RECURSIVE copy AS (
      SELECT t."boardId", t."id", t."title" FROM "Topic" t
        JOIN "Participant" p ON p."boardId" = t."boardId" AND p."id" = t."authorId"
      WHERE p."personId" = ${personId}::uuid AND NOT t."anonymous"
      UNION
      SELECT c."boardId", c."id", c."title" FROM "Topic" c JOIN copy
        ON c."carriedBoardId" = copy."boardId" AND c."carriedTopicId" = copy."id" AND c."title" = copy."title"
    )
    SELECT copy."boardId", copy."id" AS "topicId" FROM copy
      JOIN "Topic" t ON t."boardId" = copy."boardId" AND t."id" = copy."id"
    WHERE t."carriedTopicId" IS NOT NULL ORDER BY 1, 2`
}
