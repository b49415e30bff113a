/**
 * SQL for the events (`eventIds`) whose invitation to an `email` only reached the local mailbox. It takes the event from
 * the invitation's link, because delivery records are deleted after 30 days.
 */
export const locallyInvitedSql = `
  SELECT l."recipient" AS "email", array_agg(DISTINCT link."eventId"::uuid) AS "eventIds"
    FROM "LocalMail" l LEFT JOIN "OutgoingMail" m ON m."id"::text = l."id",
         substring(l."text" FROM '/invitation/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})') AS link("eventId")
   WHERE link."eventId" IS NOT NULL AND (m."id" IS NULL OR m."kind" = 'event-announced') GROUP BY 1`
