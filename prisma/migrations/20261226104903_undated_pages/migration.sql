-- AlterTable
ALTER TABLE "Entry" ADD COLUMN     "placeholderDay" TEXT;

CREATE OR REPLACE FUNCTION public.mentions_count()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE targets uuid[] := '{}'; target uuid;
BEGIN
  IF TG_OP <> 'DELETE' THEN targets := ARRAY(SELECT coalesce("resourceId", "entryId") FROM added); END IF;
  IF TG_OP <> 'INSERT' THEN targets := targets || ARRAY(SELECT coalesce("resourceId", "entryId") FROM removed); END IF;
  FOR target IN SELECT DISTINCT id FROM unnest(targets) id WHERE id IS NOT NULL ORDER BY id LOOP
    WITH counted AS (
      SELECT count(DISTINCT coalesce("eventId", "pageId"))::int AS texts, count(DISTINCT "eventId")::int AS meetings, max("day") AS latest
        FROM "Mention" m WHERE ("resourceId" = target OR "entryId" = target)
         AND (SELECT p."placeholderDay" FROM "Entry" p WHERE p."id" = m."pageId") IS DISTINCT FROM m."day"
    ), page AS (
      UPDATE "Entry" SET "mentionCount" = texts, "meetingCount" = meetings, "lastMentionDay" = latest FROM counted
       WHERE "id" = target AND ("mentionCount", "meetingCount", "lastMentionDay") IS DISTINCT FROM (texts, meetings, latest)
    )
    UPDATE "Resource" SET "mentionCount" = texts, "meetingCount" = meetings, "lastMentionDay" = latest FROM counted
     WHERE "id" = target AND ("mentionCount", "meetingCount", "lastMentionDay") IS DISTINCT FROM (texts, meetings, latest);
  END LOOP;
  RETURN NULL;
END $function$;
