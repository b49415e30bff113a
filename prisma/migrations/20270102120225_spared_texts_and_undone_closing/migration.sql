DROP FUNCTION search_without(text,text[]);

CREATE OR REPLACE FUNCTION public.event_over_at(event "Event", starts timestamp with time zone, ends timestamp with time zone, published boolean)
 RETURNS timestamp with time zone
 LANGUAGE plpgsql
AS $function$
DECLARE
  at timestamptz := date_trunc('milliseconds', clock_timestamp());
  latest timestamptz := ends + interval '1 hour';
  closed_early timestamptz := closed_between(event."id", starts, ends);
  board "Board";
  has_notes boolean;
BEGIN
  SELECT * INTO board FROM "Board" WHERE "id" = event."id";
  IF NOT FOUND THEN RETURN ends; END IF;
  IF closed_early IS NOT NULL THEN RETURN closed_early; END IF;

  has_notes := EXISTS (SELECT FROM "Notes" WHERE "eventId" = event."id" AND "status" = 'published');

  -- After the planned end, the extra time only gets shorter here; board_end can give it back. `least` ignores nulls.
  IF ends <= at AND ends = event."endsAt" THEN
    RETURN greatest(ends, least(event."overAt", latest, board."closedAt", CASE WHEN has_notes THEN at END));
  END IF;

  -- Correcting the end of a past event doesn't revive it.
  IF ends <= at AND event."overAt" <= at THEN RETURN ends; END IF;

  RETURN CASE WHEN published AND board."stage" = 'running' AND NOT has_notes THEN latest ELSE ends END;
END $function$;

CREATE OR REPLACE FUNCTION public.board_end()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE "Event" e SET "overAt" = CASE
      WHEN e."overAt" = OLD."closedAt" AND NEW."stage" = 'running' AND clock_timestamp() < e."endsAt" + interval '1 hour'
        AND event_is_published(e) AND NOT EXISTS (SELECT FROM "Notes" n WHERE n."eventId" = e."id" AND n."status" = 'published')
      THEN e."endsAt" + interval '1 hour' ELSE e."overAt" END
   WHERE e."id" = NEW."id";
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.search_phrases(event_id uuid, texts text[])
 RETURNS jsonb
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  IF texts = '{}' THEN RETURN '[]'; END IF;

  RETURN (
    WITH topics AS (SELECT "id", "title", "takenBack" FROM "Topic" WHERE "boardId" = event_id AND NOT "hidden" AND "status" <> 'removed'),
      notes AS (SELECT "text", regexp_replace("text", '^(?:[☐☑] |[^:]{4,30}:\s+)', '') AS unlabeled FROM "Line"
        WHERE "boardId" = event_id AND NOT "hidden" AND NOT "removed" AND ("topicId" IS NULL OR "topicId" IN (SELECT "id" FROM topics))),
      visible AS MATERIALIZED (SELECT said, lower(said) AS lowered FROM (
        SELECT "title" FROM topics WHERE NOT "takenBack" UNION SELECT "text" FROM notes
        UNION SELECT unlabeled FROM notes WHERE lower(unlabeled) NOT IN (SELECT lower(unnest(texts)))) found(said))
    SELECT jsonb_agg(jsonb_build_object('text', part, 'sparedIn',
      ARRAY(SELECT said FROM visible WHERE strpos(lowered, lower(part)) > 0 ORDER BY length(said) DESC)))
      FROM unnest(texts) part);
END $function$;

CREATE OR REPLACE FUNCTION public.search_hidden_phrases(event_id uuid)
 RETURNS jsonb
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  RETURN search_phrases(event_id, search_hidden(event_id));
END $function$;

CREATE OR REPLACE FUNCTION public.search_is_spared(event_id uuid, title text)
 RETURNS boolean
 LANGUAGE sql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
  SELECT search_phrases(event_id, ARRAY[title]) -> 0 -> 'sparedIn' ? title
$function$;

CREATE OR REPLACE FUNCTION public.search_without(said text, phrases jsonb)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE
 SET search_path TO 'pg_catalog'
AS $function$
DECLARE
  placeholder CONSTANT text := chr(1);
  phrase jsonb; part text; visible text;
BEGIN
  IF phrases = '[]' THEN RETURN trim(said); END IF;

  said := ' ' || replace(said, placeholder, '') || ' ';
  FOR phrase IN SELECT jsonb_array_elements(phrases) LOOP
    part := trim(regexp_replace(phrase ->> 'text', '\s+', ' ', 'g'));
    FOR visible IN SELECT trim(regexp_replace(jsonb_array_elements_text(phrase -> 'sparedIn'), '\s+', ' ', 'g')) LOOP
      said := replace(said, visible, replace(visible, part, placeholder));
    END LOOP;
    said := replace(said, CASE WHEN length(part) < 12 THEN ' ' || part || ' ' ELSE part END, ' ');
    said := replace(said, placeholder, part);
  END LOOP;
  RETURN trim(said);
END $function$;

CREATE OR REPLACE FUNCTION public.search_item(source "NotesTopic")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE item "SearchItem"; hidden jsonb; details text;
BEGIN
  item."kind" := 'topic'; item."ownerId" := source."eventId"; item."id" := source."id";
  IF source."day" IS NULL THEN RETURN item; END IF;
  hidden := search_hidden_phrases(source."eventId");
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
  hidden jsonb := search_hidden_phrases(source."eventId");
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

CREATE OR REPLACE FUNCTION public.search_item(source "Resource")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  item "SearchItem";
  about text := concat_ws(' ', source."author", array_to_string(source."tags", ' '));
  titles text := array_to_string(source."title" || source."otherNames", '; ');
  context text;
BEGIN
  item."mentioned" := ARRAY(SELECT DISTINCT "day" FROM "Mention" WHERE "resourceId" = source."id" AND "eventId" IS NOT NULL ORDER BY 1 DESC);
  IF item."mentioned" <> '{}' THEN
    SELECT string_agg(search_without(concat_ws(' ', t."title", m."said"), search_hidden_phrases(m."eventId")), ' ') INTO context
      FROM (SELECT * FROM "Mention" WHERE "resourceId" = source."id" AND "eventId" IS NOT NULL ORDER BY "day" DESC LIMIT 10) m
      LEFT JOIN "NotesTopic" t ON t."id" = m."topicId";
  END IF;
  item."kind" := 'resource'; item."ownerId" := source."id"; item."id" := source."id"; item."label" := source."kind";
  item."address" := source."slug"; item."title" := source."title"; item."body" := source."line"; item."public" := true;
  item."day" := lpad(source."year"::text, 4, '0') || '-01-01'; item."names" := search_fold(concat_ws(' ', titles, about));
  item."words" := search_marks(ARRAY['resource', source."kind"], source."tags")
    || search_when(VARIADIC item."mentioned" || left(item."day", 4)) || search_words(titles, 'A') || search_words(about, 'B')
    || search_words(concat_ws(' ', source."line", source."kind", substring(source."url" FROM '^https?://([^/?#]+)')), 'C')
    || search_words(context, 'D') || search_initials(titles, true) || search_initials(source."line", false);
  RETURN item;
END $function$;

CREATE OR REPLACE FUNCTION public.search_notes_again()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  IF notes_day(OLD."boardId") IS NOT NULL THEN
    PERFORM mentions_lock();
    PERFORM search_keep(search_item(topic)) FROM "NotesTopic" topic WHERE "eventId" = OLD."boardId";
    PERFORM search_keep(search_item(resource)) FROM "Resource" resource
      WHERE "id" IN (SELECT "resourceId" FROM "Mention" WHERE "eventId" = OLD."boardId");
  END IF;
  PERFORM search_keep(search_item(notes)) FROM "Notes" notes WHERE "eventId" = OLD."boardId";
  RETURN NULL;
END $function$;

CREATE TRIGGER search_spared AFTER UPDATE ON public."Topic" FOR EACH ROW WHEN ((((old.title <> new.title) OR (old."takenBack" <> new."takenBack") OR ((old.status = 'removed'::"TopicStatus") <> (new.status = 'removed'::"TopicStatus"))) AND (search_hidden(old."boardId") <> '{}'::text[]))) EXECUTE FUNCTION search_notes_again();

CREATE TRIGGER search_spared AFTER UPDATE ON public."Line" FOR EACH ROW WHEN ((((old.text <> new.text) OR (old.removed <> new.removed)) AND (search_hidden(old."boardId") <> '{}'::text[]))) EXECUTE FUNCTION search_notes_again();

CREATE TRIGGER search_spared_gone AFTER DELETE ON public."Topic" FOR EACH ROW WHEN ((search_hidden(old."boardId") <> '{}'::text[])) EXECUTE FUNCTION search_notes_again();

CREATE TRIGGER search_spared_gone AFTER DELETE ON public."Line" FOR EACH ROW WHEN ((search_hidden(old."boardId") <> '{}'::text[])) EXECUTE FUNCTION search_notes_again();

-- Finds again what a hidden text had taken out of visible titles and notes.
SELECT search_keep(search_item(topic)) FROM "NotesTopic" topic WHERE search_hidden("eventId") <> '{}';
SELECT search_keep(search_item(notes)) FROM "Notes" notes WHERE search_hidden("eventId") <> '{}';
SELECT search_keep(search_item(resource)) FROM "Resource" resource
 WHERE "id" IN (SELECT "resourceId" FROM "Mention" WHERE search_hidden("eventId") <> '{}');
