CREATE OR REPLACE FUNCTION public.search_hidden(event_id uuid)
 RETURNS text[]
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE label text := '^(?:[☐☑] |[^:]{4,30}:\s+)';
BEGIN
  RETURN ARRAY(SELECT "title" FROM "Topic" WHERE "boardId" = event_id AND "hidden"
    UNION SELECT "text" FROM "Line" WHERE "boardId" = event_id AND "hidden")
    || ARRAY(SELECT regexp_replace("text", label, '') FROM "Line" WHERE "boardId" = event_id AND "hidden" AND "text" ~ label);
END $function$;

CREATE OR REPLACE FUNCTION public.search_item(source "NotesTopic")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE item "SearchItem"; hidden text[]; details text;
BEGIN
  item."kind" := 'topic'; item."ownerId" := source."eventId"; item."id" := source."id";
  IF source."day" IS NULL THEN RETURN item; END IF;
  hidden := search_hidden(source."eventId");
  item."title" := search_without(source."title", hidden);
  IF item."title" = '' THEN RETURN item; END IF;
  -- As a filter, so that the planner doesn't take the slow trigram index for the title.
  SELECT string_agg(t."details", ' ') FILTER (WHERE t."title" = source."title") INTO details
    FROM "Topic" t WHERE t."boardId" = source."eventId" AND t."status" = 'discussed' AND NOT t."hidden";
  item."address" := source."slug"; item."body" := search_without(regexp_replace(source."text", '\s+', ' ', 'g'), hidden);
  item."public" := true; item."names" := search_fold(item."title");
  item."words" := search_marks('{topic,discussion}', '{}') || search_when(source."day") || search_words(item."title", 'A')
    || search_words(item."body", 'C') || search_words(details, 'C') || search_initials(item."title", true) || search_initials(item."body", false);
  RETURN item;
END $function$;

CREATE OR REPLACE FUNCTION public.search_item(source "Notes")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  item "SearchItem";
  hidden text[] := search_hidden(source."eventId");
  headings text := search_without(search_text(jsonb_path_query_array(source."tree",
    '$.children[*]?(@.type == "element" && @.tagName like_regex "^h[1-6]$")'), ' '), hidden);
BEGIN
  item."kind" := 'notes'; item."ownerId" := source."eventId"; item."id" := source."eventId"; item."title" := '';
  item."body" := regexp_replace(search_without(search_text(jsonb_path_query_array(source."tree",
    '$.children[*]?(@.type == "text" || !(@.tagName like_regex "^h[1-6]$"))')), hidden), '[☐☑] ', '', 'g');
  item."public" := source."status" = 'published';
  item."names" := search_fold(headings);
  item."words" := search_marks('{notes}', '{}') || search_when((SELECT "date" FROM "Event" WHERE "id" = source."eventId"))
    || search_words(headings, 'B') || search_words(search_without(search_text(source."tree"), hidden), 'D');
  RETURN item;
END $function$;

UPDATE "SearchItem" SET "words" = "words" || search_marks('{discussion}', '{}') WHERE "kind" = 'topic' AND "address" IS NOT NULL;
SELECT search_keep(search_item(notes)) FROM "Notes" notes;

-- The text of a topic has no labels now, so a job makes it again. A new database has neither texts nor a queue.
DO $$ BEGIN
  IF to_regnamespace('graphile_worker') IS NOT NULL THEN
    PERFORM graphile_worker.add_job('render-texts', job_key := 'render-texts', priority := -1);
  END IF;
END $$;
