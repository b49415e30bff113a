-- An RSVP takes back an earlier no, and with it the request for the notes that the no stored.
CREATE FUNCTION drop_notes_request_after_no() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM "NotesRequest" q USING "Person" p
   WHERE p."id" = NEW."personId" AND q."email" = p."email" AND q."eventId" = NEW."eventId" AND q."afterNo" AND q."sentAt" IS NULL;
  RETURN NULL;
END $$;
CREATE TRIGGER drop_notes_request_after_no AFTER INSERT OR UPDATE OF "status" ON "Rsvp" FOR EACH ROW
  WHEN (NEW."status" <> 'cancelled') EXECUTE FUNCTION drop_notes_request_after_no();
