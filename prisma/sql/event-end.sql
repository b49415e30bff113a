-- Maintains "Event"."overAt", the single source for when an event is over.

-- When the event's board was closed, if it is still closed and that happened between these times. A board that was closed before
-- the start doesn't end the event, so an event that moves to a later day is upcoming again.
CREATE FUNCTION closed_between(event uuid, starts timestamptz, ends timestamptz) RETURNS timestamptz LANGUAGE sql STABLE AS $$
  SELECT "closedAt" FROM "Board" WHERE "id" = event AND "stage" = 'closed' AND "closedAt" >= starts AND "closedAt" < ends
$$;

CREATE FUNCTION event_end() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW."overAt" := coalesce(closed_between(NEW."id", NEW."startsAt", NEW."endsAt"), NEW."endsAt");
  RETURN NEW;
END $$;

CREATE TRIGGER event_end BEFORE INSERT OR UPDATE OF "startsAt", "endsAt", "overAt" ON "Event"
  FOR EACH ROW EXECUTE FUNCTION event_end();

-- Touches the event's row, only so that event_end runs. A command that closes or reopens a board has already locked the event.
CREATE FUNCTION board_end() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE "Event" SET "overAt" = "endsAt" WHERE "id" = NEW."id";
  RETURN NULL;
END $$;

CREATE TRIGGER board_end_added AFTER INSERT ON "Board" FOR EACH ROW
  WHEN (NEW."stage" = 'closed') EXECUTE FUNCTION board_end();
CREATE TRIGGER board_end_changed AFTER UPDATE ON "Board" FOR EACH ROW
  WHEN (OLD."closedAt" IS DISTINCT FROM NEW."closedAt" OR (OLD."stage" = 'closed') <> (NEW."stage" = 'closed'))
  EXECUTE FUNCTION board_end();
