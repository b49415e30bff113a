-- Enqueues a webhook in the transaction of the change (rule 3), except during an import. Arguments: the kind, and the column with
-- the subject's id. A transaction makes one job per subject, and a changed detail never replaces a changed status.
-- Chats hear of published events from the job `tell-chats` instead.
CREATE FUNCTION webhook_tell() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  subject text;
  detail boolean := false;
BEGIN
  IF current_setting('quorum.importing', true) = 'on' THEN
    RETURN NULL;
  END IF;
  IF NOT EXISTS (SELECT 1 FROM "Webhook" w WHERE w."stoppedAt" IS NULL AND TG_ARGV[0] = ANY(w."kinds")) THEN
    RETURN NULL;
  END IF;
  subject := to_jsonb(NEW) ->> TG_ARGV[1];
  IF TG_OP = 'UPDATE' THEN
    detail := OLD."status" = NEW."status";
  END IF;
  PERFORM graphile_worker.add_job('tell-webhooks', json_build_object(
    'kind', TG_ARGV[0], 'subjectId', subject, 'status', NEW."status", 'detail', detail,
    'skipsChats', TG_ARGV[0] = 'event.published',
    'at', to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
    'messageId', 'msg_' || md5(random()::text || clock_timestamp()::text || subject)),
    job_key := concat_ws(':', 'tell', TG_ARGV[0], subject, txid_current()), flags := '{site}',
    job_key_mode := CASE WHEN detail THEN 'unsafe_dedupe' ELSE 'replace' END);
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_published AFTER UPDATE ON "Event" FOR EACH ROW
  WHEN (NOT event_is_public(OLD) AND event_is_published(NEW)) EXECUTE FUNCTION webhook_tell('event.published', 'id');
CREATE TRIGGER webhook_published AFTER UPDATE ON "Notes" FOR EACH ROW
  WHEN (OLD."status" <> NEW."status" AND NEW."status" = 'published') EXECUTE FUNCTION webhook_tell('notes.published', 'eventId');
CREATE TRIGGER webhook_added AFTER INSERT ON "Rsvp" FOR EACH ROW
  WHEN (NEW."importedFrom" IS NULL) EXECUTE FUNCTION webhook_tell('rsvp.changed', 'id');
CREATE TRIGGER webhook_changed AFTER UPDATE ON "Rsvp" FOR EACH ROW
  WHEN (OLD."status" <> NEW."status" OR OLD."plusOnes" <> NEW."plusOnes" OR OLD."answers" <> NEW."answers"
    -- Null means in person, if seats are separate at all.
    OR coalesce(OLD."mode", 'in-person') <> coalesce(NEW."mode", 'in-person')) EXECUTE FUNCTION webhook_tell('rsvp.changed', 'id');
-- An approval onto the waitlist and an offered seat change a guest's state, but not their status.
CREATE TRIGGER webhook_state AFTER UPDATE ON "Rsvp" FOR EACH ROW WHEN (OLD."status" = 'waitlisted' AND NEW."status" = 'waitlisted'
    AND (OLD."awaitsApproval" <> NEW."awaitsApproval" OR (OLD."offeredUntil" IS NULL) <> (NEW."offeredUntil" IS NULL)))
  EXECUTE FUNCTION webhook_tell('rsvp.changed', 'id');
