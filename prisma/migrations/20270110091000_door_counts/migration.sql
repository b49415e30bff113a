DROP FUNCTION previous_event_id(uuid);

-- AlterTable
ALTER TABLE "Rsvp" ADD COLUMN     "plusOnesCame" INTEGER;

CREATE OR REPLACE FUNCTION public.previous_event_id(event uuid, with_content boolean DEFAULT false)
 RETURNS uuid
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN (
    SELECT l."id" FROM "Event" here JOIN "Event" l ON l."startsAt" < here."startsAt"
     WHERE here."id" = event AND event_is_published(l) AND l."overAt" <= clock_timestamp()
       AND NOT EXISTS (SELECT FROM series_apart_from(event) apart WHERE apart = l."seriesId")
       AND (NOT with_content OR event_has_published_notes(l."id")
         OR EXISTS (SELECT FROM "Topic" t WHERE t."boardId" = l."id" AND t."status" IN ('discussing', 'discussed')))
     ORDER BY (l."seriesId" = here."seriesId") IS TRUE DESC, l."startsAt" DESC, l."id" LIMIT 1);
END $function$;
