DROP TRIGGER keep_public_address ON "Event";

DROP TRIGGER mentions_changes ON "Event";

DROP TRIGGER webhook_published ON "Event";

CREATE OR REPLACE FUNCTION public.event_is_public(event "Event")
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  SELECT event."status" <> 'draft'
$function$;

CREATE OR REPLACE FUNCTION public.event_is_published(event "Event")
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  SELECT event."status" = 'published'
$function$;

CREATE OR REPLACE FUNCTION public.event_is_canceled(event "Event")
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  SELECT event."status" = 'cancelled'
$function$;

CREATE OR REPLACE FUNCTION public.event_is_published_and_upcoming(event "Event", at timestamp with time zone)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  SELECT event."status" = 'published' AND event."overAt" > at
$function$;

CREATE OR REPLACE FUNCTION public.public_target(target uuid, wanted text)
 RETURNS TABLE(kind text, id uuid, title text, slug text, topic text)
 LANGUAGE plpgsql
 STABLE STRICT ROWS 1
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
BEGIN
  RETURN QUERY SELECT 'page', p."id", p."title", p."slug", NULL FROM "Entry" p WHERE p."id" = target AND p."status" = 'published'
    UNION ALL SELECT 'resource', r."id", r."title", r."slug", NULL FROM "Resource" r WHERE r."id" = target
    UNION ALL SELECT CASE WHEN n."eventId" IS NULL THEN 'event' ELSE 'notes' END, e."id", e."title", e."slug", NULL
      FROM "Event" e LEFT JOIN "Notes" n ON n."eventId" = e."id" AND n."status" = 'published' AND wanted NOT LIKE '/events/%'
     WHERE e."id" = target AND event_is_public(e) AND (n."eventId" IS NOT NULL OR wanted NOT LIKE '/notes/%')
    UNION ALL SELECT 'topic', t."id", t."title", e."slug", t."slug" FROM "NotesTopic" t JOIN "Event" e ON e."id" = t."eventId"
     WHERE t."id" = target AND t."day" IS NOT NULL
    LIMIT 1;
END $function$;

CREATE OR REPLACE FUNCTION public.link_target(wanted text, own uuid DEFAULT NULL::uuid)
 RETURNS TABLE(kind text, id uuid, title text, slug text, topic text)
 LANGUAGE plpgsql
 STABLE ROWS 1
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  path text[] := regexp_match(wanted, '^/(notes|events)/([^/]+)(?:/([^/]+))?$');
  event_slug text := coalesce(path[2], trim('[]' FROM wanted));
  target uuid;
BEGIN
  -- Current titles.
  IF wanted LIKE '[[%' THEN
    target := coalesce(
      (SELECT coalesce(p."id", r."id") FROM "LibraryKey" k LEFT JOIN "Entry" p ON p."id" = k."entryId" LEFT JOIN "Resource" r ON r."id" = k."resourceId"
        WHERE k."key" = wanted AND name_key(coalesce(p."title", r."title")) = wanted ORDER BY k."rank", k."createdAt", k."id" LIMIT 1),
      (SELECT e."id" FROM "Event" e LEFT JOIN "Notes" n ON n."eventId" = e."id" AND n."status" = 'published'
        WHERE name_key(e."title") = wanted AND event_is_public(e)
        ORDER BY e."id" IS NOT DISTINCT FROM own, n."eventId" IS NULL, e."startsAt" DESC, e."id" LIMIT 1),
      (SELECT t."id" FROM "NotesTopic" t JOIN "Event" e ON e."id" = t."eventId"
        WHERE name_key(t."title") = wanted AND t."day" IS NOT NULL AND t."slug" <> ''
        ORDER BY e."id" IS NOT DISTINCT FROM own, t."day", e."startsAt", t."position", t."id" LIMIT 1));
  END IF;
  -- Addresses, and the former titles of the library.
  target := coalesce(target, (SELECT coalesce(l."entryId", l."resourceId") FROM library_target(wanted) l),
    (SELECT e."id" FROM "Event" e WHERE e."slug" = event_slug), (SELECT f."eventId" FROM "FormerSlug" f WHERE f."slug" = event_slug));
  IF path[3] IS NOT NULL THEN
    target := (SELECT t."id" FROM "NotesTopic" t WHERE t."eventId" = target AND (t."slug" = path[3] OR path[3] = ANY (t."formerSlugs"))
      ORDER BY t."slug" <> path[3], t."position" LIMIT 1);
  END IF;
  RETURN QUERY SELECT * FROM public_target(target, wanted);
  IF FOUND OR wanted NOT LIKE '[[%' THEN RETURN; END IF;
  -- The former titles of events and topics, for emails and boards, whose links aren't bound.
  RETURN QUERY SELECT t.* FROM (SELECT DISTINCT b."targetId" FROM "LinkBinding" b WHERE b."key" = wanted) bound,
    public_target(bound."targetId", wanted) t ORDER BY t."id" LIMIT 1;
END $function$;

CREATE OR REPLACE FUNCTION public.notes_day(event_id uuid)
 RETURNS text
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  RETURN (SELECT e."date" FROM "Notes" n JOIN "Event" e ON e."id" = n."eventId"
    WHERE n."eventId" = event_id AND n."status" = 'published' AND event_is_public(e));
END $function$;

CREATE OR REPLACE FUNCTION public.site_privacy()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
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
END $function$;

CREATE OR REPLACE FUNCTION public.search_item(source "Event")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE item "SearchItem";
BEGIN
  item."kind" := 'event'; item."ownerId" := source."id"; item."id" := source."id"; item."label" := source."status";
  item."address" := source."slug"; item."title" := source."title";
  item."body" := concat_ws(' ', nullif(search_text(source."summaryTree"), ''), (
    SELECT string_agg(concat_ws(': ', r ->> 'name', r ->> 'line'), ' · ' ORDER BY n)
      FROM jsonb_array_elements(source."with") WITH ORDINALITY t(r, n)));
  item."day" := source."date"; item."public" := event_is_public(source); item."names" := search_fold(source."title");
  item."words" := search_marks('{event}', '{}') || search_when(source."date") || search_words(source."title", 'A')
    || search_words(CASE WHEN source."mode" <> 'online' THEN source."place" END, 'B') || search_words(item."body", 'C')
    || search_initials(source."title", true);
  RETURN item;
END $function$;

CREATE TRIGGER keep_public_address AFTER UPDATE OF status ON public."Event" FOR EACH ROW WHEN ((event_is_public(old.*) AND (NOT event_is_public(new.*)))) EXECUTE FUNCTION keep_public_address();

CREATE TRIGGER mentions_changes AFTER UPDATE ON public."Event" FOR EACH ROW WHEN (((old.date IS DISTINCT FROM new.date) OR (event_is_public(old.*) IS DISTINCT FROM event_is_public(new.*)))) EXECUTE FUNCTION mentions_write();

CREATE TRIGGER webhook_published AFTER UPDATE ON public."Event" FOR EACH ROW WHEN (((NOT event_is_public(old.*)) AND event_is_published(new.*))) EXECUTE FUNCTION webhook_tell('event.published', 'id');
