-- Publishing ends sharing, so that unpublishing doesn't bring an old link back. So does Start over, after which the draft follows
-- the board again.
CREATE FUNCTION end_notes_sharing() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW."sharedAt" := NULL;
  RETURN NEW;
END $$;
CREATE TRIGGER end_notes_sharing BEFORE UPDATE ON "Notes" FOR EACH ROW
  WHEN (NEW."sharedAt" IS NOT NULL AND (NEW."status" = 'published' OR NEW."fromBoard")) EXECUTE FUNCTION end_notes_sharing();

-- The audit log can't remember this: it is kept for a year, and isn't exported.
CREATE FUNCTION mark_notes_held_back() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW."heldBack" := true;
  RETURN NEW;
END $$;
CREATE TRIGGER mark_notes_held_back BEFORE UPDATE ON "Notes" FOR EACH ROW
  WHEN (NEW."sharedAt" IS NOT NULL OR OLD."status" = 'published' AND NEW."status" = 'draft') EXECUTE FUNCTION mark_notes_held_back();

-- Once notes are a private draft again, the subscribers whom an organizer added get no email, also if it waits for the daily limit.
CREATE FUNCTION drop_added_subscribers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM "NotesRequest" q
   WHERE q."eventId" = NEW."eventId" AND q."byOrganizer" AND (q."sentAt" IS NULL OR q."id"::text IN (
     SELECT m."payload"->>'requestId' FROM "OutgoingMail" m WHERE m."kind" = 'notes-to-subscriber' AND mail_is_waiting(m)));
  RETURN NULL;
END $$;
CREATE TRIGGER drop_added_subscribers AFTER UPDATE ON "Notes" FOR EACH ROW
  WHEN (notes_are_shared_or_published(OLD) AND NOT notes_are_shared_or_published(NEW))
  EXECUTE FUNCTION drop_added_subscribers();
