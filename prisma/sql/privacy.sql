-- Each event stores whether the Chatham House Rule applies and who may read its notes. Until it has a board, a change of the
-- site's defaults can make these stricter.

-- A past event doesn't get the Chatham House Rule, because today's default doesn't say which rule applied back then.
CREATE FUNCTION event_privacy() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM "Board" WHERE "id" = NEW."id") THEN
    NEW."notesHidden" := NEW."notesHidden" OR EXISTS (SELECT FROM "Site" WHERE "notesHidden");
    NEW."chathamHouse" := NEW."chathamHouse"
      OR NEW."endsAt" > clock_timestamp() AND EXISTS (SELECT FROM "Site" WHERE "chathamHouse");
  END IF;
  RETURN NEW;
END $$;

CREATE TRIGGER event_privacy BEFORE INSERT OR UPDATE OF "endsAt" ON "Event"
  FOR EACH ROW EXECUTE FUNCTION event_privacy();

-- A default that becomes looser applies only to upcoming drafts, because a published event has promised its privacy. A default
-- that stays off doesn't loosen the copy of a private event, and no default loosens the draft of a private series.
CREATE FUNCTION site_privacy() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  WITH wanted AS (
    SELECT e."id", w.* FROM "Event" e LEFT JOIN "Series" s ON s."id" = e."seriesId",
      LATERAL (SELECT e."overAt" > clock_timestamp() AS upcoming) t,
      LATERAL (SELECT event_is_public(e) OR NOT t.upcoming AS promised) p,
      LATERAL (SELECT NEW."notesHidden" OR e."notesHidden" AND (p.promised OR OLD."notesHidden" IS NOT TRUE OR s."notesHidden" IS TRUE) AS hidden,
        NEW."chathamHouse" AND t.upcoming OR e."chathamHouse" AND (p.promised OR OLD."chathamHouse" IS NOT TRUE OR s."chathamHouse" IS TRUE) AS ruled) w
    WHERE (e."notesHidden", e."chathamHouse") <> (w.hidden, w.ruled)
      AND NOT EXISTS (SELECT FROM "Board" b WHERE b."id" = e."id")
    ORDER BY e."id" FOR NO KEY UPDATE OF e
  )
  UPDATE "Event" e SET "notesHidden" = hidden, "chathamHouse" = ruled FROM wanted WHERE e."id" = wanted."id";
  RETURN NULL;
END $$;

CREATE TRIGGER site_privacy AFTER INSERT OR UPDATE OF "notesHidden", "chathamHouse" ON "Site"
  FOR EACH ROW EXECUTE FUNCTION site_privacy();
