CREATE OR REPLACE FUNCTION public.notes_await_publishing(notes "Notes")
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  SELECT notes."status" = 'draft' AND notes."sharedAt" IS NULL AND (notes."markdown" ~ '\S' OR notes."photos" <> '[]')
$function$;

CREATE OR REPLACE FUNCTION public.notes_are_coming(event uuid)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN EXISTS (
    SELECT FROM "Event" e JOIN "Notes" n ON n."eventId" = e."id"
     WHERE e."id" = event AND NOT event_is_canceled(e) AND e."overAt" > now() - interval '30 days' AND notes_await_publishing(n));
END $function$;

CREATE OR REPLACE FUNCTION public.notes_coming()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM pg_notify('quorum_board', NEW."eventId"::text);
  RETURN NULL;
END $function$;

CREATE TRIGGER notes_coming_added AFTER INSERT ON public."Notes" FOR EACH ROW WHEN (notes_await_publishing(new.*)) EXECUTE FUNCTION notes_coming();

CREATE TRIGGER notes_coming_changed AFTER UPDATE ON public."Notes" FOR EACH ROW WHEN ((notes_await_publishing(old.*) <> notes_await_publishing(new.*))) EXECUTE FUNCTION notes_coming();
