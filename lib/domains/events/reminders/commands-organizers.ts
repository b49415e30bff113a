import { calendarHost } from '#domains/events/calendar/queries'
import { unseatedOrganizersSql } from '#domains/events/roles/store-organizers'
import { reminderTimes } from '#domains/events/rules-reminders'
import { sqlInterval } from '#domains/events/store'
import { enqueueMails } from '#domains/mail/outbox'
import { type Tx, transaction } from '#lib/db/client'

type Invite = { eventId: string; sequence: number; to: string }

/**
 * Emails organizers the calendar invitations, updates and cancellations for their events. It compares each event with
 * what was last sent, so code that changes an event need not call it. Idempotent, also with two workers.
 */
export async function updateOrganizerCalendars(): Promise<void> {
  await transaction(async (tx) => {
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended('organizer-invites', 0))`
    const mailsOf = (kind: 'organizer-invited' | 'organizer-uninvited', invites: Invite[]) =>
      invites.map(({ to, ...payload }) => ({ kind, to, payload }))
    await enqueueMails(tx, mailsOf('organizer-uninvited', await cancelObsoleteInvites(tx)))
    await enqueueMails(tx, mailsOf('organizer-invited', await saveNewAndChangedInvites(tx)))
  })
}

/** Makes `updateOrganizerCalendars` send a person's invites again, after their email address has changed. */
export async function markOrganizerInvitesOutdated(tx: Tx, personId: string): Promise<void> {
  await tx.organizerInvite.updateMany({
    where: { personId, eventSequence: { not: null } },
    data: { eventSequence: -1 },
  })
}

function cancelObsoleteInvites(tx: Tx): Promise<Invite[]> {
  return tx.$queryRaw`
    UPDATE "OrganizerInvite" i SET "sequence" = i."sequence" + 1, "eventSequence" = NULL FROM "Person" p
     WHERE p."id" = i."personId" AND i."eventSequence" IS NOT NULL
       -- An event that took place stays in the calendar, and so does one that was unpublished after its end.
       AND (i."startsAt" > now() OR (i."startsAt" > now() - interval '1 hour' AND NOT EXISTS (
         SELECT 1 FROM "Event" e WHERE e."id" = i."eventId" AND (event_is_published(e) OR NOT event_is_public(e) AND e."overAt" <= now()))))
       AND (i."eventId", i."personId") NOT IN (SELECT "eventId", "personId" FROM ${unseatedOrganizersSql} g)
    RETURNING i."eventId", i."sequence", p."email" AS "to"`
}

/**
 * Of a series, only the next event and those within a week get a first invite, so that a new series sends one email.
 * The invite has its own UID: an organizer can also take and give up a seat, and a seat's invites have a separate SEQUENCE.
 */
function saveNewAndChangedInvites(tx: Tx): Promise<Invite[]> {
  return tx.$queryRaw`
    INSERT INTO "OrganizerInvite" AS saved ("eventId", "personId", "sequence", "eventSequence", "uid", "title", "startsAt", "endsAt")
    SELECT e."id", g."personId", 0, e."sequence", 'organizer-' || e."id" || '@' || ${calendarHost()}, e."title", e."startsAt", e."endsAt"
      FROM ${unseatedOrganizersSql} g JOIN "Event" e ON e."id" = g."eventId"
      LEFT JOIN "OrganizerInvite" i ON i."eventId" = g."eventId" AND i."personId" = g."personId"
     WHERE i."eventSequence" IS DISTINCT FROM e."sequence"
       AND (i."eventId" IS NOT NULL OR e."startsAt" < now() + ${sqlInterval(reminderTimes.week.from)} OR NOT EXISTS (
         SELECT 1 FROM "Event" b
          WHERE b."seriesId" = e."seriesId" AND event_is_published_and_upcoming(b, now()) AND b."startsAt" < e."startsAt"))
    ON CONFLICT ("personId", "eventId") DO UPDATE SET "sequence" = saved."sequence" + 1, "eventSequence" = excluded."eventSequence",
      "title" = excluded."title", "startsAt" = excluded."startsAt", "endsAt" = excluded."endsAt"
    RETURNING "eventId", "sequence", (SELECT "email" FROM "Person" WHERE "id" = saved."personId") AS "to"`
}
