-- Who gets an event's notes by email, and why: a row for each address and reason. `id` is that of the RSVP, request or
-- subscription. "isDue" is false once they have got their email, or it is too late for it.
--
-- `recent` says that it isn't too late for thank-yous. The other arguments are the attendance, which the server defines: the people
-- who are known to have `come`, those on the waitlist whose browser was on the board as a guest (`let_in`), and whether anyone `counted`.
--
-- The planner replaces a call with the body, and so skips the reasons that a query leaves out. It can't if an argument is a subquery.
CREATE FUNCTION notes_recipients(event uuid, recent boolean, come uuid[], let_in uuid[], counted boolean)
RETURNS TABLE ("email" text, "reason" text, "id" uuid, "isDue" boolean) LANGUAGE sql STABLE AS $$
  WITH thanking AS (
    SELECT FROM "Event" e WHERE e."id" = event AND event_is_published(e) AND 'thanks' <> ALL(e."mutedReminders")
       AND NOT EXISTS (SELECT FROM "Site" WHERE 'thanks' = ANY("mutedReminders"))),
  stopped AS (SELECT s."email" FROM "StoppedSeries" s JOIN "Event" e USING ("seriesId") WHERE e."id" = event),
  -- If no one counted, everyone with a seat came.
  stopped_and_absent AS (
    SELECT stopped."email" FROM stopped LEFT JOIN "Person" p USING ("email")
      LEFT JOIN "Rsvp" r ON r."eventId" = event AND r."personId" = p."id"
     WHERE (p."id" = ANY(come)) IS NOT TRUE AND (r."status" IS DISTINCT FROM 'going' OR counted)
       AND NOT EXISTS (SELECT FROM "Participant" a WHERE a."boardId" = event AND a."id" = r."participantId" AND a."attended")),
  -- Subscribers who take the notes unasked. The switches for thank-yous apply.
  willing AS NOT MATERIALIZED (
    SELECT s."email", s."id" FROM "Subscription" s
     WHERE s."endedAt" IS NULL AND EXISTS (SELECT FROM thanking) AND s."email" NOT IN (TABLE stopped)
       AND NOT EXISTS (SELECT FROM "Person" p WHERE p."email" = s."email" AND (p."removedAt" IS NOT NULL OR NOT p."wantsReminders"))),
  emailed AS (
    SELECT q."email", q."byOrganizer" FROM "NotesRequest" q WHERE q."eventId" = event AND q."sentAt" IS NOT NULL
    UNION ALL
    SELECT p."email", false FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId" WHERE r."eventId" = event AND r."thankedAt" IS NOT NULL)

  SELECT * FROM (
    -- A `guest` had a seat, or came and reads private notes. `waitlist` brings only published notes: it is an onlooker who came,
    -- or a subscriber who stayed on the waitlist, and still follows the series.
    -- Someone who got the notes as an added subscriber isn't thanked, even if they are checked in afterwards.
    SELECT p."email", CASE WHEN seat."had" AND may_get_shared_notes(r) THEN 'guest' ELSE 'waitlist' END, r."id",
           recent AND r."thankedAt" IS NULL AND p."email" NOT IN (SELECT "email" FROM emailed WHERE "byOrganizer")
      FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId",
           LATERAL (SELECT r."status" = 'going' OR r."personId" IN (SELECT unnest(come || let_in)) AS "had") seat
     WHERE r."eventId" = event AND EXISTS (SELECT FROM thanking) AND p."removedAt" IS NULL AND p."wantsReminders"
       AND p."email" NOT IN (TABLE stopped_and_absent)
       AND (seat."had" OR r."status" = 'waitlisted' AND NOT r."awaitsApproval" AND p."email" NOT IN (TABLE stopped)
            AND (SELECT "endedAt" IS NULL FROM "Subscription" s WHERE s."email" = p."email"))
    UNION ALL
    -- They `asked` for the notes, or are a subscriber who `declined` the invitation.
    SELECT q."email", CASE WHEN q."afterNo" THEN 'declined' ELSE 'asked' END, q."id", q."email" NOT IN (SELECT "email" FROM emailed)
      FROM "NotesRequest" q
     WHERE q."eventId" = event AND q."confirmedAt" IS NOT NULL AND NOT q."byOrganizer"
       AND NOT EXISTS (SELECT FROM "Person" p WHERE p."email" = q."email" AND p."removedAt" IS NOT NULL)
       AND (NOT q."afterNo" OR q."email" NOT IN (TABLE stopped_and_absent)
            AND (SELECT "endedAt" IS NULL FROM "Subscription" s WHERE s."email" = q."email"))
    UNION ALL
    -- An organizer has `added` this subscriber.
    SELECT q."email", 'added', q."id", q."email" NOT IN (SELECT "email" FROM emailed)
      FROM "NotesRequest" q JOIN willing USING ("email") WHERE q."eventId" = event AND q."byOrganizer"
    UNION ALL
    -- The last two bring no email. An `addable` subscriber gets one if they are added, and someone who `stopped` only if they ask.
    SELECT "email", 'addable', "id", recent AND "email" NOT IN (SELECT "email" FROM emailed) FROM willing
    UNION ALL
    SELECT "email", 'stopped', NULL, false FROM stopped_and_absent) reasons
$$;
