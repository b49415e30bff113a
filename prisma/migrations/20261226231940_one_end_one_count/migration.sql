-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "overAt" TIMESTAMPTZ(3) NOT NULL DEFAULT CURRENT_TIMESTAMP;

-- AlterTable
ALTER TABLE "Participant" ADD COLUMN     "listed" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Rsvp" ADD COLUMN     "participantId" UUID;

CREATE OR REPLACE FUNCTION public.closed_between(event uuid, starts timestamp with time zone, ends timestamp with time zone)
 RETURNS timestamp with time zone
 LANGUAGE sql
 STABLE
AS $function$
  SELECT "closedAt" FROM "Board" WHERE "id" = event AND "stage" = 'closed' AND "closedAt" >= starts AND "closedAt" < ends
$function$;

CREATE OR REPLACE FUNCTION public.event_end()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW."overAt" := coalesce(closed_between(NEW."id", NEW."startsAt", NEW."endsAt"), NEW."endsAt");
  RETURN NEW;
END $function$;

CREATE OR REPLACE FUNCTION public.board_end()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE "Event" SET "overAt" = "endsAt" WHERE "id" = NEW."id";
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.site_privacy()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  WITH wanted AS (
    SELECT e."id", w.* FROM "Event" e,
      LATERAL (SELECT e."overAt" > clock_timestamp() AS upcoming) t,
      LATERAL (SELECT e."status" <> 'draft' OR NOT t.upcoming AS promised) p,
      LATERAL (SELECT NEW."notesHidden" OR e."notesHidden" AND (p.promised OR OLD."notesHidden" IS NOT TRUE) AS hidden,
        NEW."chathamHouse" AND t.upcoming OR e."chathamHouse" AND (p.promised OR OLD."chathamHouse" IS NOT TRUE) AS ruled) w
    WHERE (e."notesHidden", e."chathamHouse") <> (w.hidden, w.ruled)
      AND NOT EXISTS (SELECT FROM "Board" b WHERE b."id" = e."id")
    ORDER BY e."id" FOR NO KEY UPDATE OF e
  )
  UPDATE "Event" e SET "notesHidden" = hidden, "chathamHouse" = ruled FROM wanted WHERE e."id" = wanted."id";
  RETURN NULL;
END $function$;

CREATE TRIGGER event_end BEFORE INSERT OR UPDATE OF "startsAt", "endsAt", "overAt" ON public."Event" FOR EACH ROW EXECUTE FUNCTION event_end();

CREATE TRIGGER board_end_added AFTER INSERT ON public."Board" FOR EACH ROW WHEN ((new.stage = 'closed'::"BoardStage")) EXECUTE FUNCTION board_end();

CREATE TRIGGER board_end_changed AFTER UPDATE ON public."Board" FOR EACH ROW WHEN (((old."closedAt" IS DISTINCT FROM new."closedAt") OR ((old.stage = 'closed'::"BoardStage") <> (new.stage = 'closed'::"BoardStage")))) EXECUTE FUNCTION board_end();

-- The trigger event_end puts in the time of an early close.
UPDATE "Event" SET "overAt" = "endsAt";

-- Guests always joined by opening the board.
UPDATE "Participant" SET "listed" = true WHERE "attended" OR "personId" IS NULL AND "name" <> '';

-- Participants without a name now count as people who came and deleted their data. Some of the stored ones are guests who were
-- merged with a member instead, and would count twice.
UPDATE "Participant" SET "attended" = false WHERE "attended" AND "personId" IS NULL AND "name" = '';
