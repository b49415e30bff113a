CREATE OR REPLACE FUNCTION public.previous_event_id(event uuid)
 RETURNS uuid
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN (
    SELECT l."id" FROM "Event" here JOIN "Event" l ON l."startsAt" < here."startsAt"
     WHERE here."id" = event AND event_is_published(l) AND l."overAt" <= clock_timestamp()
     ORDER BY (l."seriesId" = here."seriesId") IS TRUE DESC, l."startsAt" DESC, l."id" LIMIT 1);
END $function$;
