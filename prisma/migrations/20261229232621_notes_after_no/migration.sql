-- AlterTable
ALTER TABLE "NotesRequest" ADD COLUMN     "afterNo" BOOLEAN NOT NULL DEFAULT false;

CREATE OR REPLACE FUNCTION public.drop_notes_request_after_no()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM "NotesRequest" q USING "Person" p
   WHERE p."id" = NEW."personId" AND q."email" = p."email" AND q."eventId" = NEW."eventId" AND q."afterNo" AND q."sentAt" IS NULL;
  RETURN NULL;
END $function$;

CREATE TRIGGER drop_notes_request_after_no AFTER INSERT OR UPDATE OF status ON public."Rsvp" FOR EACH ROW WHEN ((new.status <> 'cancelled'::"RsvpStatus")) EXECUTE FUNCTION drop_notes_request_after_no();

-- For the count of an announcement's unsent emails.
CREATE INDEX "OutgoingMail_unsent_announcements_idx" ON "OutgoingMail"(("payload"->>'eventId'))
  WHERE "kind" = 'event-announced' AND "sentAt" IS NULL AND "droppedAt" IS NULL;

-- Each subscriber's "Can't make it" becomes a request. It counts as sent if they have the notes, so they get them once.
INSERT INTO "NotesRequest" ("id", "eventId", "email", "afterNo", "createdAt", "confirmedAt", "sentAt")
SELECT gen_random_uuid(), i."eventId", i."email", true, i."declinedAt", i."declinedAt", CASE WHEN i."gotNotes" THEN now() END
  FROM "Invitation" i JOIN "Subscription" s ON s."email" = i."email" AND s."endedAt" IS NULL
 WHERE i."declinedAt" IS NOT NULL AND NOT EXISTS (
   SELECT FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId" WHERE r."eventId" = i."eventId" AND p."email" = i."email");

-- So does a subscriber's canceled RSVP, if the event's notes are still to come.
INSERT INTO "NotesRequest" ("id", "eventId", "email", "afterNo", "createdAt", "confirmedAt")
SELECT gen_random_uuid(), e."id", p."email", true, r."cancelledAt", r."cancelledAt"
  FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId" JOIN "Person" p ON p."id" = r."personId" AND p."removedAt" IS NULL
  JOIN "Subscription" s ON s."email" = p."email" AND s."endedAt" IS NULL
 WHERE r."status" = 'cancelled' AND r."cancelledFrom" IS NOT NULL AND r."cancelledAt" IS NOT NULL
   AND (e."overAt" > now() OR NOT EXISTS (SELECT FROM "Notes" n WHERE n."eventId" = e."id" AND n."status" = 'published'));

-- The kind `notes-missed` is gone. Its queued emails go out as requested notes, or are dropped if they have no request.
UPDATE "OutgoingMail" m SET "kind" = 'notes-sent', "payload" = jsonb_build_object('requestId', coalesce(
    (SELECT q."id" FROM "NotesRequest" q WHERE q."afterNo" AND q."email" = m."recipient" AND q."eventId"::text = m."payload"->>'eventId'),
    m."id"))
 WHERE m."kind" = 'notes-missed';
