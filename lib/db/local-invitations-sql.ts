/**
 * SQL for the invitations (`eventId`, `email`) that only reached the local mailbox. It takes the event from the link in the
 * email, because delivery records are deleted after 30 days. An announcement that a mail server took still counts, even if a
 * later email stayed local.
 */
export const locallyInvitedSql = `
  SELECT DISTINCT i."eventId", i."email"
    FROM "LocalMail" l LEFT JOIN "OutgoingMail" m ON m."id"::text = l."id"
    JOIN "Invitation" i ON i."email" = l."recipient" AND strpos(l."text", '/invitation/' || i."eventId") > 0
   WHERE NOT i."announced" OR m."id" IS NULL OR m."kind" = 'event-announced'`
