CREATE OR REPLACE FUNCTION public.site_privacy()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  WITH wanted AS (
    SELECT e."id", w.* FROM "Event" e LEFT JOIN "Series" s ON s."id" = e."seriesId",
      LATERAL (SELECT e."overAt" > clock_timestamp() AS upcoming) t,
      LATERAL (SELECT e."status" <> 'draft' OR NOT t.upcoming AS promised) p,
      LATERAL (SELECT NEW."notesHidden" OR e."notesHidden" AND (p.promised OR OLD."notesHidden" IS NOT TRUE OR s."notesHidden" IS TRUE) AS hidden,
        NEW."chathamHouse" AND t.upcoming OR e."chathamHouse" AND (p.promised OR OLD."chathamHouse" IS NOT TRUE OR s."chathamHouse" IS TRUE) AS ruled) w
    WHERE (e."notesHidden", e."chathamHouse") <> (w.hidden, w.ruled)
      AND NOT EXISTS (SELECT FROM "Board" b WHERE b."id" = e."id")
    ORDER BY e."id" FOR NO KEY UPDATE OF e
  )
  UPDATE "Event" e SET "notesHidden" = hidden, "chathamHouse" = ruled FROM wanted WHERE e."id" = wanted."id";
  RETURN NULL;
END $function$;
