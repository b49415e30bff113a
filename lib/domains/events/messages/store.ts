import type { Root } from 'hast'
import { hasCheckIns, knownVisits } from '#domains/events/attendance/store'
import { guestsAndRoleHoldersSql, inviteesSql } from '#domains/events/invitations/store-invitees'
import type { EventStatus } from '#domains/events/rules-status'
import { onWaitlistSql } from '#domains/events/store-guest-state-sql'
import { stoppedEmailsSql } from '#domains/events/store-stopped-series'
import type { MailErrorColumns } from '#domains/mail/rules-delivery-failures'
import { defaultSite } from '#domains/site/view-default-site'
import { db, type Tx } from '#lib/db/client'
import { type GuestMessage, Prisma } from '#lib/db/generated/client'
import { asPrismaJson } from '#lib/db/json'
import { prepared } from '#lib/db/prepared-statements'
import { enqueueJob } from '#lib/jobs/queue'
import { formatTimeInput } from '#lib/time/date-format'
import { localDateOf } from '#lib/time/dates'
import { audienceFilterOf } from './rules.ts'

/** A message's recipient, and why they get it. A guest of the previous event has only `email` set. */
export type MessageRecipient = {
  email: string
  rsvpId: string | null
  subscriptionId: string | null
  tagged: true | null
  /** Whether their only reason is an unanswered invitation. */
  unanswered: boolean
}

// SQL: the person `p` has not unsubscribed from emails about new events.
const hasNotUnsubscribed = Prisma.sql`NOT has_unsubscribed(p."email")`

// SQL: whether guest `r` is among those whom a message's `audience` may be limited to: the people in person, or those online.
// At a hybrid event without separate seats, guests are among both.
const isInPool = (audience: Prisma.Sql) => Prisma.sql`(
  NOT ${audience} && ARRAY['pool:in-person', 'pool:online']
  OR (SELECT seat."mode" = 'hybrid' OR 'pool:' || seat."mode" = ANY(${audience})
        FROM (SELECT CASE WHEN own."separateSeats" THEN coalesce(r."mode", 'in-person') ELSE own."mode" END AS "mode"
                FROM "Event" own WHERE own."id" = r."eventId") seat))`

// SQL for the attendees of the previous event. If it had no check-ins, everyone who had a seat counts.
const previousAttendeesSql = (eventId: string | null) => Prisma.sql`(
  SELECT v."personId" FROM ${knownVisits} v WHERE v."eventId" = (SELECT previous_event_id(${eventId}::uuid))
  UNION SELECT r."personId" FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
   WHERE e."id" = (SELECT previous_event_id(${eventId}::uuid)) AND r."status" = 'going' AND NOT ${hasCheckIns})`

export type PreviousEvent = { title: string; date: string }

/** The event whose attendees are the audience `last`; null if there is none. */
export async function findPreviousEvent(eventId: string): Promise<PreviousEvent | null> {
  const [previous] = await db().$queryRaw<PreviousEvent[]>`
    SELECT "title", "date" FROM "Event" WHERE "id" = (SELECT previous_event_id(${eventId}::uuid))`
  return previous ?? null
}

// SQL for the people in an audience, with duplicates. Someone who unsubscribed is included only if they are a guest of
// this event.
const audienceSql = (eventId: string | null, audience: readonly string[]) => Prisma.sql`
  (SELECT p."email", r."id" AS "rsvpId", NULL::uuid AS "subscriptionId", 'guest' AS "reason"
     FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
    WHERE r."eventId" = ${eventId}::uuid AND p."removedAt" IS NULL
      AND (r."status" = 'going' AND 'going' = ANY(${audience}) OR ${onWaitlistSql('r')} AND 'waitlist' = ANY(${audience}))
      AND ${isInPool(Prisma.sql`${audience}::text[]`)}
   UNION ALL
   SELECT p."email", NULL, NULL, 'last' FROM ${previousAttendeesSql(eventId)} c JOIN "Person" p ON p."id" = c."personId"
    WHERE 'last' = ANY(${audience}) AND p."removedAt" IS NULL AND ${hasNotUnsubscribed}
   UNION ALL
   SELECT p."email", NULL, NULL, 'tag' FROM "Person" p
    WHERE ${audienceFilterOf(audience, 'tag')}::text = ANY(p."tags") AND p."removedAt" IS NULL AND ${hasNotUnsubscribed}
   UNION ALL
   SELECT s."email", NULL, s."id", 'subscriber' FROM "Subscription" s WHERE 'subscribers' = ANY(${audience}) AND s."endedAt" IS NULL
   UNION ALL
   SELECT v."email", NULL, NULL, 'unanswered' FROM ${inviteesSql(eventId)} v
    WHERE 'unanswered' = ANY(${audience}) AND v."isUnanswered")`

// SQL for a message's recipients: its audience without those who were promised no emails. Someone who stopped
// the series gets it only as a guest.
const recipientsOf = (eventId: string | null, audience: readonly string[]) => Prisma.sql`
  (SELECT * FROM ${audienceSql(eventId, audience)} chosen
    WHERE chosen."email" NOT IN (SELECT v."email" FROM ${inviteesSql(eventId)} v WHERE v."getsNoEmails")
      AND (chosen."reason" = 'guest' OR chosen."email" NOT IN ${stoppedEmailsSql(eventId)})) a`

/** How many people a message would go to. No one is counted twice. */
export async function countMessageRecipients(
  tx: Tx,
  eventId: string | null,
  audience: readonly string[],
): Promise<number> {
  const rows = await tx.$queryRaw<{ count: number }[]>`
    SELECT count(DISTINCT a."email")::int AS count FROM ${recipientsOf(eventId, audience)}`
  return rows[0]?.count ?? 0
}

/** How many of a message's recipients may have to wait for the daily limit. */
export async function countListRecipients(eventId: string | null, audience: readonly string[]): Promise<number> {
  const [{ count }] = await db().$queryRaw<[{ count: number }]>`
    SELECT count(DISTINCT a."email")::int AS count FROM ${recipientsOf(eventId, audience)}
     WHERE a."email" NOT IN ${guestsAndRoleHoldersSql(eventId)}`
  return count
}

export type TagCount = { tag: string; count: number }

/** The tags that people have, each with how many of them a message would reach. */
export async function countRecipientsByTag(eventId: string | null): Promise<TagCount[]> {
  return db().$queryRaw<TagCount[]>`
    SELECT t."tag", count(*) FILTER (WHERE ${hasNotUnsubscribed} AND p."email" NOT IN ${stoppedEmailsSql(eventId)})::int AS count
      FROM "Person" p, unnest(p."tags") t("tag")
     WHERE p."removedAt" IS NULL GROUP BY t."tag" ORDER BY t."tag"`
}

/** The next batch of a message's recipients: those after `message.reached`, sorted by email address. */
export async function listMessageRecipients(tx: Tx, message: GuestMessage, limit: number): Promise<MessageRecipient[]> {
  const { eventId, audience, reached } = message
  return tx.$queryRaw<MessageRecipient[]>`
    SELECT a."email", min(a."rsvpId"::text) AS "rsvpId", min(a."subscriptionId"::text) AS "subscriptionId",
           nullif(bool_or(a."reason" = 'tag') AND NOT bool_or(a."reason" = 'last'), false) AS "tagged",
           bool_and(a."reason" = 'unanswered') AS "unanswered"
      FROM ${recipientsOf(eventId, audience)} WHERE a."email" COLLATE "C" > ${reached ?? ''}
     GROUP BY a."email" ORDER BY a."email" COLLATE "C" LIMIT ${limit}`
}

export async function isStillSubscribed(id: string, email: string): Promise<boolean> {
  return (await db().subscription.count({ where: { id, email, endedAt: null } })) > 0
}

/** Finds a message, with the status of its event, and locks it until commit. */
export async function lockMessage(
  tx: Tx,
  id: string,
): Promise<(GuestMessage & { event: { status: EventStatus } | null }) | null> {
  // An advisory lock comes first, because a new message has no row to lock yet, and may have no event row either.
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`message:${id}`}, 0))`
  await tx.$queryRaw`SELECT "id" FROM "GuestMessage" WHERE "id" = ${id}::uuid FOR NO KEY UPDATE`
  return tx.guestMessage.findUnique({ where: { id }, include: { event: { select: { status: true } } } })
}

export async function findMessage(id: string): Promise<GuestMessage | null> {
  return db().guestMessage.findUnique({ where: { id } })
}

export type MessageText = Pick<
  GuestMessage,
  'subject' | 'markdown' | 'audience' | 'sendAt' | 'draftDate' | 'draftTime'
> & { tree: Root }

/** Creates or updates a message, and increments its revision. The caller must hold the lock from `lockMessage`. */
export async function saveMessage(
  tx: Tx,
  { id, eventId }: { id: string; eventId: string | null },
  text: MessageText,
  now: Date,
): Promise<void> {
  const data = { ...text, tree: asPrismaJson(text.tree), updatedAt: now }
  const update = { ...data, revision: { increment: 1 } }
  await tx.guestMessage.upsert({ where: { id }, create: { id, eventId, ...data, revision: 1 }, update })
}

/** Replaces the message's earlier job, if it has one. */
export function enqueueMessageJob(tx: Tx, id: string, sendAt: Date): Promise<void> {
  return enqueueJob(tx, 'send-message', { messageId: id }, { key: `message:${id}`, runAt: sendAt })
}

export type DateAndTime = { date: string | undefined; time: string | undefined }

/** Makes a message a draft again, which keeps its date. Leaves one alone whose sending has started. */
export async function unscheduleMessage(tx: Tx, id: string): Promise<void> {
  const where = { id, sendAt: { not: null }, reached: null, finishedAt: null }
  const message = await tx.guestMessage.findFirst({ where, include: { event: { select: { timeZone: true } } } })
  if (!message) return

  const { timeZone } = message.event ?? (await tx.site.findFirst({ select: { timeZone: true } })) ?? defaultSite
  const wasScheduled = Number(message.sendAt) !== Number(message.updatedAt)
  const when = wasScheduled ? dateAndTimeOf(message, timeZone) : null
  const draft = { draftDate: when?.date ?? null, draftTime: when?.time ?? null }

  await tx.guestMessage.updateMany({ where, data: { ...draft, sendAt: null, revision: { increment: 1 } } })
}

/** When a message goes out, or else what its draft says. */
export function dateAndTimeOf({ sendAt, draftDate, draftTime }: GuestMessage, timeZone: string): DateAndTime {
  if (!sendAt) return { date: draftDate ?? undefined, time: draftTime ?? undefined }

  return { date: localDateOf(sendAt, timeZone), time: formatTimeInput(sendAt, timeZone) }
}

/** Saves how far a message's sending has got. `reached` is the batch's last address, or null if no one is left. */
export async function saveMessageSendProgress(
  tx: Tx,
  id: string,
  batch: { reached: string | null; mailed: number; now: Date },
): Promise<void> {
  const { reached, mailed, now } = batch
  // Clear the last recipient's address once sending is finished, so that it isn't stored longer than needed.
  const progress = reached === null ? { reached, finishedAt: now } : { reached }
  await tx.guestMessage.update({ where: { id }, data: { ...progress, mailed: { increment: mailed } } })
}

/** An event's latest 100 messages. If `eventId` is null, the messages about no event. */
export async function listMessages(eventId: string | null): Promise<GuestMessage[]> {
  return db().guestMessage.findMany({ where: { eventId }, orderBy: [{ updatedAt: 'desc' }, { id: 'asc' }], take: 100 })
}

export async function setOnRsvpPage(tx: Tx, id: string, onRsvpPage: boolean): Promise<void> {
  await tx.guestMessage.update({ where: { id }, data: { onRsvpPage } })
}

export type RsvpPageMessage = { id: string; subject: string; tree: Root; sentAt: Date }

/** The messages on a guest's RSVP page, latest first. None unless they have a seat, and the event is still to come or running. */
export async function listRsvpPageMessages(guest: { eventId: string; personId: string }): Promise<RsvpPageMessage[]> {
  return db().$queryRaw<RsvpPageMessage[]>`
    ${prepared} SELECT m."id", m."subject", m."tree", m."sendAt" AS "sentAt"
      FROM "GuestMessage" m JOIN "Event" e ON e."id" = m."eventId" JOIN "Rsvp" r ON r."eventId" = e."id"
     WHERE m."eventId" = ${guest.eventId}::uuid AND m."onRsvpPage" AND event_is_published_and_upcoming(e, clock_timestamp())
       AND r."personId" = ${guest.personId}::uuid AND r."status" = 'going' AND ${isInPool(Prisma.sql`m."audience"`)}
     ORDER BY m."sendAt" DESC, m."id"`
}

export type Delivery = MailErrorColumns & {
  id: string
  kind: string
  recipient: string
  sentAt: Date | null
  droppedAt: Date | null
  failedAt: Date | null
  lastError: string | null
  isHeld: boolean
}
export type DeliveryCounts = { sent: number; waiting: number; failed: number; dropped: number }

const emailsOf = (messageId: string) => Prisma.sql`
  "OutgoingMail" m WHERE m."kind" = 'guest-message' AND m."payload"->>'messageId' = ${messageId} AND NOT m."payload" ? 'test'`

export async function countDeliveries(messageId: string): Promise<DeliveryCounts> {
  const rows = await db().$queryRaw<DeliveryCounts[]>`
    SELECT count(m."sentAt")::int AS sent, count(*) FILTER (WHERE m."failedAt" IS NOT NULL)::int AS failed,
           count(*) FILTER (WHERE m."droppedAt" IS NOT NULL)::int AS dropped,
           count(*) FILTER (WHERE mail_is_waiting(m))::int AS waiting
      FROM ${emailsOf(messageId)}`
  return rows[0] ?? { sent: 0, waiting: 0, failed: 0, dropped: 0 }
}

export const deliveriesPerPage = 50

/** A page of a message’s emails: failed ones first, then unsent ones. */
export async function listDeliveries(messageId: string, offset: number): Promise<Delivery[]> {
  return db().$queryRaw<Delivery[]>`
    SELECT m."id", m."kind", m."recipient", m."sentAt", m."droppedAt", m."failedAt", m."lastError", m."isHeld",
           m."errorCause", m."errorSetting", m."errorCommand", m."errorResponse"
      FROM ${emailsOf(messageId)}
     ORDER BY m."failedAt" IS NULL, m."sentAt" IS NOT NULL, m."recipient", m."id"
     LIMIT ${deliveriesPerPage} OFFSET ${offset}`
}
