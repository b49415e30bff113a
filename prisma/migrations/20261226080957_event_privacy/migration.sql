-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "chathamHouse" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "checkInsRead" BOOLEAN NOT NULL DEFAULT true,
ADD COLUMN     "notesHidden" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Participant" ADD COLUMN     "attended" BOOLEAN NOT NULL DEFAULT false;

CREATE OR REPLACE FUNCTION public.event_privacy()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT EXISTS (SELECT FROM "Board" WHERE "id" = NEW."id") THEN
    NEW."notesHidden" := NEW."notesHidden" OR EXISTS (SELECT FROM "Site" WHERE "notesHidden");
    NEW."chathamHouse" := NEW."chathamHouse"
      OR NEW."endsAt" > clock_timestamp() AND EXISTS (SELECT FROM "Site" WHERE "chathamHouse");
  END IF;
  RETURN NEW;
END $function$;

CREATE OR REPLACE FUNCTION public.site_privacy()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  WITH wanted AS (
    SELECT e."id", w.* FROM "Event" e,
      LATERAL (SELECT e."endsAt" > clock_timestamp() AS upcoming) t,
      LATERAL (SELECT e."status" <> 'draft' OR NOT t.upcoming AS promised) p,
      LATERAL (SELECT NEW."notesHidden" OR p.promised AND e."notesHidden" AS hidden,
        NEW."chathamHouse" AND t.upcoming OR p.promised AND e."chathamHouse" AS ruled) w
    WHERE (e."notesHidden", e."chathamHouse") <> (w.hidden, w.ruled)
      AND NOT EXISTS (SELECT FROM "Board" b WHERE b."id" = e."id")
    ORDER BY e."id" FOR NO KEY UPDATE OF e
  )
  UPDATE "Event" e SET "notesHidden" = hidden, "chathamHouse" = ruled FROM wanted WHERE e."id" = wanted."id";
  RETURN NULL;
END $function$;

CREATE TRIGGER event_privacy BEFORE INSERT OR UPDATE OF "endsAt" ON public."Event" FOR EACH ROW EXECUTE FUNCTION event_privacy();

CREATE TRIGGER site_privacy AFTER INSERT OR UPDATE OF "notesHidden", "chathamHouse" ON public."Site" FOR EACH ROW EXECUTE FUNCTION site_privacy();

-- An event takes the settings of its board. Without a board, it takes those that it showed until now.
UPDATE "Event" e SET "notesHidden" = s."notesHidden", "chathamHouse" = s."chathamHouse" AND e."endsAt" > now() FROM "Site" s;

-- A check-in opens no board that is already in use.
UPDATE "Event" e SET "notesHidden" = b."notesHidden", "chathamHouse" = b."chathamHouse",
    "checkInsRead" = b."stage" = 'before' AND e."startsAt" > now() AND NOT EXISTS (SELECT FROM "Line" WHERE "boardId" = b."id")
  FROM "Board" b WHERE b."id" = e."id";

-- Participants took part if they were checked in, or acted during the meeting. A member's page joined by itself, so only a
-- guest's joining counts.
WITH meeting AS MATERIALIZED (
  SELECT e."id",
      least(e."startsAt", (SELECT min(c."at") FROM "BoardCommand" c
        WHERE c."boardId" = e."id" AND c."events" @> '[{"type": "phase-set", "stage": "running"}]')) AS "from",
      least(e."endsAt", b."closedAt", n."publishedAt") AS "to"
    FROM "Event" e JOIN "Board" b ON b."id" = e."id" LEFT JOIN "Notes" n ON n."eventId" = e."id"
), acted AS (
  SELECT c."boardId", c."participantId" AS "id" FROM "BoardCommand" c JOIN meeting m ON m."id" = c."boardId"
   WHERE c."at" BETWEEN m."from" AND m."to"
     AND c."type" NOT IN ('claim-guest', 'rename', 'hide-name', 'restore-name', 'forget', 'let-go', 'rate')
     AND (c."type" <> 'join' OR c."answer" @> '{"guest": true}')
), took_part AS (
  SELECT * FROM acted
  UNION SELECT c."boardId", (merged->>'participantId')::uuid
    FROM "BoardCommand" c CROSS JOIN jsonb_array_elements(c."events") merged
    JOIN acted ON acted."id"::text = merged->>'guestId'
   WHERE c."type" = 'claim-guest' AND merged->>'type' = 'guest-merged' AND acted."boardId" = c."boardId"
  UNION SELECT p."boardId", p."id" FROM "Participant" p
    JOIN "Rsvp" r ON r."eventId" = p."boardId" AND r."personId" = p."personId" WHERE r."cameAt" IS NOT NULL
)
UPDATE "Participant" p SET "attended" = true FROM took_part t WHERE t."boardId" = p."boardId" AND t."id" = p."id";
