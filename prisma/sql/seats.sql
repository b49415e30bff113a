-- Makes open boards check a guest again whose seat, check-in or role has changed (lib/domains/board/live/hub.ts).
CREATE FUNCTION seat_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_notify('quorum_person', "personId"::text) FROM "Participant"
    WHERE "boardId" = coalesce(OLD."eventId", NEW."eventId") AND "personId" = coalesce(OLD."personId", NEW."personId");
  RETURN NULL;
END $$;
CREATE TRIGGER seat_changed AFTER INSERT OR DELETE OR UPDATE OF "status", "generation", "cameAt" ON "Rsvp"
  FOR EACH ROW EXECUTE FUNCTION seat_changed();
CREATE TRIGGER seat_changed AFTER INSERT OR DELETE OR UPDATE OF "accepted" ON "EventRole"
  FOR EACH ROW EXECUTE FUNCTION seat_changed();

-- Records when a guest got their seat, whichever command gave it.
CREATE FUNCTION set_status_since() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW."statusSince" := clock_timestamp();
  RETURN NEW;
END $$;
CREATE TRIGGER set_status_since BEFORE UPDATE OF "status", "mode" ON "Rsvp" FOR EACH ROW
  WHEN (OLD."status" <> NEW."status" OR coalesce(OLD."mode", 'in-person') <> coalesce(NEW."mode", 'in-person'))
  EXECUTE FUNCTION set_status_since();
