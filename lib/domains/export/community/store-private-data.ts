import type { Root } from 'hast'
import { formerKeyRank, mergedKeyRank } from '#domains/resources/mentions/rules'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { locallyInvitedSql } from '#lib/db/local-invitations-sql'
import { type ListName, type RecordOf, recordSchemas, type SiteRecord, siteRecord, sqlTables } from './schema.ts'
import { queryInBatches } from './store.ts'
import type { PersonRow, RsvpRow } from './view-spreadsheets.ts'

/**
 * The SQL that reads one exported table, aliased `t`. `order` is the ORDER BY, `rest` has JOIN and WHERE clauses,
 * `fields` has computed columns, and `tree` names a Markdown column and the column with its parsed tree.
 */
type ListQuery = { order: string; rest?: string; fields?: Record<string, string>; tree?: [text: string, tree: string] }

// Sorts email addresses in byte order, which is the same in every database.
const byEmail = '"email" COLLATE "C"'
const queryWithPersonEmail = (order: string, fields: ListQuery['fields'] = {}): ListQuery => ({
  order: `${order}, p.${byEmail}`,
  rest: 'JOIN "Person" p ON p."id" = t."personId"',
  fields: { email: 'p."email"', ...fields },
})

const eventColumnSql = (column: string, id: string) => `(SELECT e."${column}" FROM "Event" e WHERE e."id" = t."${id}")`

/** SQL condition: the topic `gone`, or one that was merged into it, has a visible note. */
const hasVisibleNoteSql = `EXISTS (SELECT FROM "Line" l JOIN "Topic" own ON own."boardId" = l."boardId" AND own."id" = l."topicId"
  WHERE l."boardId" = gone."boardId" AND gone."id" IN (own."id", own."mergedInto") AND own."status" <> 'removed'
    AND NOT l."hidden" AND NOT l."removed")`

/** SQL condition: neither the topic with the alias `name` nor the one it was merged into is removed, or hidden without notes. */
const topicIsExportedSql = (
  name: string,
) => `NOT EXISTS (SELECT FROM "Topic" gone WHERE gone."boardId" = ${name}."boardId"
  AND gone."id" IN (${name}."id", ${name}."mergedInto") AND (gone."status" = 'removed' OR gone."hidden" AND NOT ${hasVisibleNoteSql}))`

const emptyIfHiddenSql = (column: string) => `CASE WHEN t."hidden" THEN '' ELSE t."${column}" END`

// The SQL version of `votesAreHidden`: votes that organizers can't see on the board yet are not exported.
const votesAreHiddenSql = `(b."votesHidden" AND (b."stage" = 'running' AND b."voting" OR b."sealed" AND b."phase" IN ('collecting', 'voting')))`
const votes = `CASE WHEN ${votesAreHiddenSql} OR t."status" = 'merged' THEN 0 ELSE t."paperVotes" + counted_votes(t."boardId", t."id") END`

const boundLinks = (kind: string, id: string) => `(SELECT coalesce(jsonb_object_agg(b."key", b."targetId"), '{}')
  FROM "LinkBinding" b WHERE b."source" = '${kind}:' || t."${id}" AND b."targetId" IS NOT NULL)`
const notesTopics = `(SELECT coalesce(json_agg(json_build_object('id', "id", 'title', "title", 'slug', "slug", 'formerSlugs', "formerSlugs")
  ORDER BY "position"), '[]') FROM "NotesTopic" WHERE "eventId" = t."eventId")`
const libraryKeysSql = (rank: number) =>
  `ARRAY(SELECT k."key" FROM "LibraryKey" k WHERE k."resourceId" = t."id" AND k."rank" = ${rank} ORDER BY k."key" COLLATE "C")`

// Use the account's name if there is one, as the list of subscribers does; otherwise the subscription's name.
const subscriberName = `coalesce((SELECT nullif(p."name", '') FROM "Person" p WHERE p."email" = t."email"), t."name")`

// An invitation that only reached the local mailbox doesn't count, so the site that imports this can still send it.
const sentInvitations = `(SELECT * FROM "Invitation" WHERE ("eventId", "email") NOT IN (${locallyInvitedSql}))`
const announcementsByEmail = `(SELECT "email", array_agg(e."id" ORDER BY e."startsAt", e."id") AS "eventIds"
  FROM ${sentInvitations} sent JOIN "Event" e ON e."id" = sent."eventId" WHERE "announced" GROUP BY "email")`

// Under the Chatham House Rule, someone who never opened the board but has a topic there would be revealed as an author.
const boardReaders = `ARRAY(SELECT p."email" FROM "Participant" a JOIN "Person" p ON p."id" = a."personId" JOIN "Event" e ON e."id" = a."boardId"
  WHERE a."boardId" = t."id" AND e."notesHidden" AND e."overAt" <= now() AND reads_private_notes(e."id", p."id")
    AND (a."listed" OR NOT e."chathamHouse" OR NOT EXISTS (SELECT FROM "Topic" own WHERE own."boardId" = e."id" AND own."authorId" = a."id"))
  ORDER BY p.${byEmail})`

const listQueries: Record<ListName, ListQuery> = {
  texts: {
    order: '"key"',
    rest: `WHERE "markdown" <> ''`,
    fields: { boundLinks: boundLinks('site', 'key') },
    tree: ['markdown', 'tree'],
  },
  people: { order: byEmail },
  subscribers: {
    order: byEmail,
    fields: { name: subscriberName, invitedTo: `coalesce(announced."eventIds", '{}')` },
    // Not translated: SQL.
    rest: `LEFT JOIN ${announcementsByEmail} announced USING ("email")`,
  },
  'opt-outs': { order: 't."emailHash"', fields: { emailHash: `encode("emailHash", 'hex')` } },
  'retired-emails': { order: 't."hash"', fields: { hash: `encode("hash", 'hex')` } },
  bounces: { order: byEmail },
  venues: { order: '"place" COLLATE "C"' },
  series: { order: '"id"' },
  regulars: queryWithPersonEmail('"seriesId"'),
  'stopped-series': { order: `"seriesId", ${byEmail}` },
  events: {
    order: '"startsAt", "id"',
    fields: {
      boundLinks: boundLinks('event', 'id'),
      formerSlugs:
        'ARRAY(SELECT f."slug" FROM "FormerSlug" f WHERE f."eventId" = t."id" ORDER BY f."slug" COLLATE "C")',
    },
    tree: ['summary', 'summaryTree'],
  },
  notes: {
    order: '"eventId"',
    fields: { boundLinks: boundLinks('notes', 'eventId'), topics: notesTopics },
    tree: ['markdown', 'tree'],
  },
  rsvps: queryWithPersonEmail('"eventId", "queuedAt"', {
    heldTopics: `CASE WHEN ${eventColumnSql('chathamHouse', 'eventId')} THEN '{}' ELSE t."heldTopics" END`,
  }),
  invitations: {
    order: `"eventId", ${byEmail}`,
    // Not translated: SQL.
    rest: `JOIN ${sentInvitations} sent USING ("eventId", "email")`,
  },
  'walk-ins': { order: '"eventId", "cameAt", "id"' },
  moderators: queryWithPersonEmail('"eventId"'),
  roles: queryWithPersonEmail('"eventId", t."role"'),
  boards: {
    order: '"id"',
    fields: {
      eventId: '"id"',
      chathamHouse: eventColumnSql('chathamHouse', 'id'),
      notesHidden: eventColumnSql('notesHidden', 'id'),
      readers: boardReaders,
    },
  },
  topics: {
    order: 't."boardId", t."position"',
    rest: `JOIN "Board" b ON b."id" = t."boardId" WHERE ${topicIsExportedSql('t')}`,
    fields: {
      eventId: 't."boardId"',
      title: emptyIfHiddenSql('title'),
      details: emptyIfHiddenSql('details'),
      // Under the Chatham House Rule, hide when a topic was proposed. Matching that time with the RSVP times would
      // reveal the topic's author.
      proposedAt: `CASE WHEN ${eventColumnSql('chathamHouse', 'boardId')} THEN ${eventColumnSql('createdAt', 'boardId')} ELSE t."proposedAt" END`,
      status: `CASE t."status" WHEN 'discussing' THEN 'discussed' ELSE t."status" END`,
      // Votes cast before the meeting are exported as `interest`. The export doesn't say who voted, so after an import
      // those people can vote again, and as `votes` they would count twice.
      votes: `CASE b."stage" WHEN 'before' THEN 0 ELSE ${votes} END`,
      interest: `t."interest" - CASE WHEN ${votesAreHiddenSql} THEN t."sealedInterest" ELSE 0 END
        + CASE b."stage" WHEN 'before' THEN ${votes} ELSE 0 END`,
    },
  },
  'board-notes': {
    order: 't."boardId", t."position"',
    rest: `LEFT JOIN "Topic" topic ON topic."boardId" = t."boardId" AND topic."id" = t."topicId"
      WHERE NOT t."hidden" AND NOT t."removed" AND ${topicIsExportedSql('topic')}`,
    fields: { eventId: 't."boardId"' },
  },
  resources: {
    order: '"slug" COLLATE "C"',
    fields: {
      formerKeys: libraryKeysSql(formerKeyRank),
      mergedKeys: libraryKeysSql(mergedKeyRank),
    },
  },
  pages: { order: '"slug" COLLATE "C"', fields: { boundLinks: boundLinks('page', 'id') }, tree: ['markdown', 'tree'] },
  tags: { order: '"key" COLLATE "C"', rest: `WHERE "definition" <> '' OR "stage" IS NOT NULL OR "source" IS NOT NULL` },
  'former-tags': { order: '"key" COLLATE "C"' },
  'declined-links': { order: '"url" COLLATE "C"' },
  pictures: { order: '"id"' },
}

/** An exported record. If its Markdown may contain a hidden comment, `shown` has that field's name and parsed tree. */
export type RecordRow<Name extends ListName> = RecordOf<Name> & { shown?: { field: string; tree: Root } | null }

/** Reads a table for export, in a fixed order. For boards, `came` is SQL for how many people came to event `e`. */
export function readTableInBatches<Name extends ListName>(
  tx: Tx,
  name: Name,
  came = Prisma.sql`NULL`,
): AsyncGenerator<RecordRow<Name>[]> {
  const { order, rest = '', tree } = listQueries[name]
  const fields: ListQuery['fields'] = {
    ...listQueries[name].fields,
    ...(name === 'boards' && { came: `(SELECT ${came.sql} FROM "Event" e WHERE e."id" = t."id")` }),
  }
  const columns = Object.keys(recordSchemas[name].shape).map(
    (field) => `${fields[field] ?? `t."${field}"`} AS "${field}"`,
  )
  if (tree)
    columns.push(
      `CASE WHEN "${tree[0]}" ~ '<!--|\\]: ' THEN json_build_object('field', '${tree[0]}', 'tree', "${tree[1]}") END AS "shown"`,
    )
  const query = `SELECT ${columns.join(', ')} FROM "${sqlTables[name]}" t ${rest} ORDER BY ${order}`
  return queryInBatches(tx, Prisma.raw(query), tree ? 50 : 500)
}

export async function readSiteRecord(tx: Tx): Promise<Omit<SiteRecord, 'logo'> | null> {
  const columns = Object.keys(siteRecord.omit({ logo: true }).shape).map((field) => `"${field}"`)
  const [site] = await tx.$queryRaw<{ row: Omit<SiteRecord, 'logo'> }[]>`
    SELECT row_to_json(site) AS "row" FROM (SELECT ${Prisma.raw(columns.join(', '))} FROM "Site") site`
  return site?.row ?? null
}

/** Everyone with an account or an RSVP, and whether they may get emails. */
export function listPeople(tx: Tx): AsyncGenerator<PersonRow[]> {
  const query = Prisma.sql`
    SELECT "email", "name", "role", "tags", "createdAt", "removedAt", has_unsubscribed("email") AS "unsubscribed",
           EXISTS (SELECT FROM "SuppressedAddress" a WHERE a."email" = p."email") AS "bounced"
      FROM "Person" p ORDER BY "email" COLLATE "C"`
  return queryInBatches(tx, query, 500)
}

/** All RSVPs with their people and events, plus the walk-ins. */
export function listRsvps(tx: Tx): AsyncGenerator<RsvpRow[]> {
  const query = Prisma.sql`
    SELECT e."title", e."date", e."slug", g.* FROM "Event" e JOIN (
        SELECT r."id", "eventId", "name", "cameAt", "status", "plusOnes", "answers", "awaitsApproval",
               "email", "mode", r."createdAt", "offeredUntil", "cancelledFrom", "removedAt"
          FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
        UNION ALL
        SELECT "id", "eventId", "name", "cameAt", 'going', 0, '[]', false, NULL, NULL, NULL, NULL, NULL, NULL FROM "WalkIn"
      ) g ON g."eventId" = e."id"
     ORDER BY e."startsAt", e."id", g."createdAt", g."id"`
  return queryInBatches(tx, query, 500)
}
