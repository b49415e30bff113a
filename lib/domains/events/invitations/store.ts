import { stoppedEmailsSql } from '#domains/events/store-stopped-series'
import { db, type Tx, transaction } from '#lib/db/client'
import type { Announcement } from '#lib/db/generated/client'
import { type Event, Prisma } from '#lib/db/generated/client'
import { type Recipient, roleHoldersSql } from './store-invitees.ts'

/**
 * SQL for the active subscribers whom an email may offer a seat: they have no RSVP, not even a canceled one, and haven't
 * said no, unless they have a role. Nor have they stopped its series. `i` is their invitation, if they have one.
 */
const recipientsOf = (eventId: string) => Prisma.sql`
  "Subscription" s LEFT JOIN "Invitation" i ON i."eventId" = ${eventId}::uuid AND i."email" = s."email"
   WHERE s."endedAt" IS NULL AND s."email" NOT IN ${stoppedEmailsSql(eventId)}
     AND (i."declinedAt" IS NULL OR s."email" IN ${roleHoldersSql(eventId)}) AND NOT EXISTS (
    SELECT 1 FROM "Person" p JOIN "Rsvp" r ON r."personId" = p."id"
     WHERE p."email" = s."email" AND r."eventId" = ${eventId}::uuid)`

const unannouncedRecipientsOf = (eventId: string) => Prisma.sql`${recipientsOf(eventId)} AND i."announced" IS NOT TRUE`

export async function countAnnouncementRecipients(tx: Tx, eventId: string): Promise<number> {
  const rows = await tx.$queryRaw<
    { count: number }[]
  >`SELECT count(*)::int AS count FROM ${unannouncedRecipientsOf(eventId)}`
  return rows[0]?.count ?? 0
}

/** `isFirst` unless another email has invited them. */
type Announced = Recipient & { isFirst: boolean }

/** Records that the recipients after a given subscription get the announcement, and returns them in id order. */
export async function markNextRecipientsAnnounced(
  tx: Tx,
  eventId: string,
  after: string | null,
  limit: number,
): Promise<Announced[]> {
  const rest = after === null ? Prisma.empty : Prisma.sql`AND s."id" > ${after}::uuid`
  return markAnnounced(tx, eventId, Prisma.sql`${rest} ORDER BY s."id" LIMIT ${limit}`)
}

/** The same for a new subscriber. Null if they have answered, or got it before. */
export async function markSubscriberAnnounced(tx: Tx, eventId: string, id: string): Promise<Announced | null> {
  const [recipient] = await markAnnounced(tx, eventId, Prisma.sql`AND s."id" = ${id}::uuid`)
  if (!recipient) return null

  await tx.announcement.update({ where: { eventId }, data: { mailed: { increment: 1 } } })
  return recipient
}

function markAnnounced(tx: Tx, eventId: string, which: Prisma.Sql): Promise<Announced[]> {
  return tx.$queryRaw`
    WITH batch AS (
        SELECT s."id", s."email", i."email" IS NULL AS "isFirst" FROM ${unannouncedRecipientsOf(eventId)} ${which} FOR NO KEY UPDATE OF s),
      marked AS (
        INSERT INTO "Invitation" ("eventId", "email", "announced") SELECT ${eventId}::uuid, "email", true FROM batch
        ON CONFLICT ("eventId", "email") DO UPDATE SET "announced" = true)
    SELECT * FROM batch ORDER BY "id"`
}

/** Takes back that someone got the announcement, so that it can be sent to them again. Idempotent. */
export function markNotAnnounced(eventId: string, { email, isFirst }: Omit<Announced, 'id'>): Promise<void> {
  return transaction(async (tx) => {
    await lockAnnouncement(tx, eventId)
    const { count } = await tx.invitation.updateMany({
      where: { eventId, email, announced: true },
      data: { announced: false },
    })
    if (count === 0) return

    if (isFirst) await tx.invitation.deleteMany({ where: { eventId, email, declinedAt: null } })
    await tx.announcement.updateMany({ where: { eventId }, data: { mailed: { decrement: 1 } } })
  })
}

/** The emails of an announcement that are still `waiting` to be sent, and those that have `failed` for good. */
export type UnsentCounts = { waiting: number; failed: number }

export async function countUnsentAnnouncementMails(eventId: string): Promise<UnsentCounts> {
  const [counts] = await db().$queryRaw<[UnsentCounts]>`
    SELECT count(*) FILTER (WHERE "failedAt" IS NULL)::int AS "waiting", count("failedAt")::int AS "failed" FROM "OutgoingMail"
     WHERE "kind" = 'event-announced' AND "sentAt" IS NULL AND "droppedAt" IS NULL
       AND "payload"->>'eventId' = ${eventId} AND "payload" ? 'subscriptionId'`
  return counts
}

const isInQuietSeries = Prisma.sql`EXISTS (SELECT 1 FROM "Series" WHERE "id" = e."seriesId" AND "quietSince" IS NOT NULL)`

const rsvpsCloseAt = Prisma.sql`(e."startsAt" - make_interval(hours => coalesce(e."rsvpHours", 0)))`

/**
 * SQL for when the invitation to event `e` is sent automatically. Null if it isn't scheduled, is on hold, its series is
 * quiet, or RSVPs close first. The time is at least three hours after the organizers were told, so that they can still
 * put it on hold.
 */
const sendsAt = Prisma.sql`(
  SELECT greatest(due, e."inviteNoticeAt" + interval '3 hours') FROM (SELECT e."startsAt" - make_interval(
    days => coalesce(e."inviteDays", (SELECT "inviteDays" FROM "Series" WHERE "id" = e."seriesId"))) AS due) d
   WHERE due IS NOT NULL AND NOT e."inviteHeld" AND NOT ${isInQuietSeries} AND greatest(due, clock_timestamp()) < ${rsvpsCloseAt})`

/**
 * SQL: whether to tell the organizers of event `e` about its automatic invitation now. They are told two days before it
 * is sent, and again if the event was postponed since. They aren't told if RSVPs close within six hours, because there
 * is no time to wait for their reaction.
 */
const needsNotice = Prisma.sql`(${sendsAt} <= clock_timestamp() + interval '2 days'
  AND (e."inviteNoticeAt" IS NULL OR e."inviteNoticeAt" < ${sendsAt} - interval '3 days')
  AND ${rsvpsCloseAt} > clock_timestamp() + interval '6 hours')`

/** SQL: whether the invitation to event `e` has gone out, or would have if there were anyone to invite. */
export const hasInvitationTimeCome: Prisma.Sql = Prisma.sql`(
  EXISTS (SELECT 1 FROM "Announcement" a WHERE a."eventId" = e."id") OR ${sendsAt} <= clock_timestamp())`

/** Upcoming published events that were not announced, soonest first: all, those of a series, or just one. */
export async function listUnannouncedEvents(
  tx: Tx,
  { seriesId, eventId }: { seriesId?: string; eventId?: string } = {},
): Promise<{ id: string; sendsAt: Date | null; due: boolean | null; needsNotice: boolean | null }[]> {
  return tx.$queryRaw`
    SELECT e."id", ${sendsAt} AS "sendsAt", ${sendsAt} <= clock_timestamp() AS "due", ${needsNotice} AS "needsNotice"
      FROM "Event" e
     WHERE event_is_published_and_upcoming(e, clock_timestamp())
       AND NOT EXISTS (SELECT 1 FROM "Announcement" a WHERE a."eventId" = e."id")
       ${seriesId ? Prisma.sql`AND e."seriesId" = ${seriesId}::uuid` : Prisma.empty}
       ${eventId ? Prisma.sql`AND e."id" = ${eventId}::uuid` : Prisma.empty}
     ORDER BY e."startsAt"`
}

/** The id of the soonest published event that still takes RSVPs, unless its series is quiet or this subscriber stopped it. */
export async function findNextOpenEventId(
  tx: Tx,
  among: 'all' | 'announced',
  subscriptionId: string,
): Promise<string | null> {
  const [event] = await tx.$queryRaw<{ id: string }[]>`
    SELECT e."id" FROM "Event" e
     WHERE event_is_published(e) AND ${rsvpsCloseAt} > clock_timestamp() AND NOT ${isInQuietSeries}
       AND (${among === 'all'} OR EXISTS (SELECT 1 FROM "Announcement" a WHERE a."eventId" = e."id"))
       AND NOT EXISTS (SELECT FROM "Subscription" s JOIN "StoppedSeries" stopped USING ("email")
                        WHERE s."id" = ${subscriptionId}::uuid AND stopped."seriesId" = e."seriesId")
     ORDER BY e."startsAt", e."id" LIMIT 1`
  return event?.id ?? null
}

export async function saveAnnouncementSettings(
  tx: Tx,
  id: string,
  data: Partial<
    Pick<Event, 'inviteNote' | 'inviteTopics' | 'inviteDays' | 'inviteHeld' | 'inviteNoticeAt' | 'inviteWebhookAt'>
  >,
): Promise<void> {
  await tx.event.update({ where: { id }, data })
}

/** Whether a webhook wants to hear of an event's invitation, which has neither gone out nor been told to webhooks. */
export async function isInvitationNewsForWebhooks(tx: Tx, eventId: string): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Event" e
     WHERE e."id" = ${eventId}::uuid AND e."inviteWebhookAt" IS NULL
       AND NOT EXISTS (SELECT 1 FROM "Announcement" a WHERE a."eventId" = e."id")
       AND EXISTS (SELECT 1 FROM "Webhook" w WHERE w."stoppedAt" IS NULL AND 'event.invited' = ANY(w."kinds"))`
  return rows.length > 0
}

export async function shouldReceiveAnnouncement(eventId: string, { id, email }: Recipient): Promise<boolean> {
  const rows = await db().$queryRaw<unknown[]>`
    SELECT 1 FROM ${recipientsOf(eventId)} AND s."id" = ${id}::uuid AND s."email" = ${email}`
  return rows.length > 0
}

export async function findAnnouncement(eventId: string): Promise<Announcement | null> {
  return db().announcement.findUnique({ where: { eventId } })
}

/** Creates an event's Announcement row. If the row exists, resets its progress so that sending starts over. */
export async function createOrResetAnnouncement(tx: Tx, eventId: string): Promise<void> {
  await tx.announcement.upsert({ where: { eventId }, create: { eventId }, update: { reached: null, finishedAt: null } })
}

/** Finds an event’s announcement and locks it until commit. */
export async function lockAnnouncement(tx: Tx, eventId: string): Promise<Announcement | null> {
  await tx.$queryRaw`SELECT "eventId" FROM "Announcement" WHERE "eventId" = ${eventId}::uuid FOR NO KEY UPDATE`
  return tx.announcement.findUnique({ where: { eventId } })
}

/** `batch.reached` is the id of the batch's last subscription, or null if no recipients are left. */
export async function saveAnnouncementProgress(
  tx: Tx,
  eventId: string,
  batch: { reached: string | null; mailed: number; now: Date },
): Promise<void> {
  const { reached, mailed, now } = batch
  const progress = reached === null ? { finishedAt: now } : { reached }
  await tx.announcement.update({ where: { eventId }, data: { ...progress, mailed: { increment: mailed } } })
}
