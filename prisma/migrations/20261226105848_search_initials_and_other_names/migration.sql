DROP TRIGGER search_rows ON "Resource";

-- AlterTable
ALTER TABLE "Resource" ADD COLUMN     "otherNames" TEXT[] DEFAULT ARRAY[]::TEXT[];

CREATE OR REPLACE FUNCTION public.search_initials(given text, is_title boolean)
 RETURNS tsvector
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  -- One character for each word: a small word's is in upper case, and punctuation is a space.
  letters text := (
    SELECT string_agg(CASE WHEN word = 'fullstop' THEN ' ' WHEN word = 's' THEN '' WHEN word = 'two' THEN '2' WHEN word = 'three' THEN '3'
      WHEN word = ANY ('{a,an,and,are,as,at,be,but,by,can,do,for,from,had,has,have,how,i,if,in,is,it,its,no,not,of,on,or,our,so,than,
        that,the,their,then,they,this,to,was,we,were,what,when,who,why,with,you,your}') THEN upper(left(word, 1)) ELSE left(word, 1) END, '')
      FROM string_to_table(search_fold(regexp_replace(left(given, 1000), '[,;:!?()]|\. | [-–—|] ', ' fullstop ', 'g')), ' ') word);
BEGIN
  RETURN array_to_tsvector(ARRAY(
    SELECT CASE WHEN is_title THEN 'initials:' ELSE 'phrase:' END || mark FROM (
      SELECT substr(run, at, size) FROM regexp_split_to_table(letters COLLATE "C", '[^a-z0-9]+') run,
        generate_series(3, least(5, length(run))) size, generate_series(1, length(run) - size + 1) at
      UNION ALL
      SELECT lower(form) FROM string_to_table(letters, ' ') part,
        unnest(ARRAY[part, ltrim(part, 'AT'), regexp_replace(part COLLATE "C", '[A-Z]', '', 'g')]) form
      WHERE is_title AND length(form) BETWEEN 3 AND 8) forms(mark)));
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
  item."address" := source."slug"; item."title" := source."title"; item."body" := search_text(source."summaryTree");
  item."day" := source."date"; item."public" := source."status" <> 'draft'; item."names" := search_fold(source."title");
  item."words" := search_marks('{event}', '{}') || search_when(source."date") || search_words(source."title", 'A')
    || search_words(CASE WHEN source."mode" <> 'online' THEN source."place" END, 'B') || search_words(item."body", 'C')
    || search_initials(source."title", true);
  RETURN item;
END $function$;

CREATE OR REPLACE FUNCTION public.search_item(source "Topic")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE item "SearchItem";
BEGIN
  item."kind" := 'topic'; item."ownerId" := source."boardId"; item."id" := source."id";
  IF source."hidden" OR source."status" IN ('removed', 'merged') OR source."takenBack"
    OR EXISTS (SELECT FROM "Notes" WHERE "eventId" = source."boardId" AND "status" = 'published') THEN RETURN item; END IF;
  item."title" := source."title"; item."body" := source."details"; item."public" := true; item."names" := search_fold(source."title");
  item."words" := search_marks('{topic}', '{}') || search_when((SELECT "date" FROM "Event" WHERE "id" = source."boardId"))
    || search_words(source."title", 'A') || search_words(source."details", 'C')
    || search_initials(source."title", true) || search_initials(source."details", false);
  RETURN item;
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
  item."words" := search_marks('{topic}', '{}') || search_when(source."day") || search_words(item."title", 'A')
    || search_words(item."body", 'C') || search_words(details, 'C') || search_initials(item."title", true) || search_initials(item."body", false);
  RETURN item;
END $function$;

CREATE OR REPLACE FUNCTION public.search_item(source "Entry")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  item "SearchItem";
  about text := concat_ws(' ', source."author", array_to_string(source."tags", ' '));
  said text := search_text(source."tree");
BEGIN
  item."kind" := 'page'; item."ownerId" := source."id"; item."id" := source."id"; item."label" := source."kind";
  item."address" := source."slug"; item."title" := source."title"; item."body" := concat_ws(' ', source."description", said);
  item."day" := source."day"; item."public" := source."status" = 'published';
  item."names" := search_fold(concat_ws(' ', source."title", about));
  item."words" := search_marks(ARRAY['page', nullif(source."kind", 'topic')], source."tags") || search_when(source."day")
    || search_words(source."title", 'A') || search_words(about, 'B') || search_words(source."description", 'C') || search_words(said, 'D')
    || search_initials(source."title", true) || search_initials(source."description", false);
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
  context text := (
    SELECT string_agg(search_without(concat_ws(' ', t."title", m."said"), search_hidden(m."eventId")), ' ')
      FROM (SELECT * FROM "Mention" WHERE "resourceId" = source."id" AND "eventId" IS NOT NULL ORDER BY "day" DESC LIMIT 10) m
      LEFT JOIN "NotesTopic" t ON t."id" = m."topicId");
BEGIN
  item."kind" := 'resource'; item."ownerId" := source."id"; item."id" := source."id"; item."label" := source."kind";
  item."address" := source."slug"; item."title" := source."title"; item."body" := source."line"; item."public" := true;
  item."day" := lpad(source."year"::text, 4, '0') || '-01-01'; item."names" := search_fold(concat_ws(' ', titles, about));
  item."mentioned" := ARRAY(SELECT DISTINCT "day" FROM "Mention" WHERE "resourceId" = source."id" AND "eventId" IS NOT NULL ORDER BY 1 DESC);
  item."words" := search_marks(ARRAY['resource', source."kind"], source."tags")
    || search_when(VARIADIC item."mentioned" || left(item."day", 4)) || search_words(titles, 'A') || search_words(about, 'B')
    || search_words(concat_ws(' ', source."line", source."kind", substring(source."url" FROM '^https?://([^/?#]+)')), 'C')
    || search_words(context, 'D') || search_initials(titles, true) || search_initials(source."line", false);
  RETURN item;
END $function$;

CREATE OR REPLACE FUNCTION public.search_item(source "Tag")
 RETURNS "SearchItem"
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE item "SearchItem";
BEGIN
  item."kind" := 'about'; item."id" := search_id('tag:' || source."key"); item."ownerId" := item."id"; item."label" := 'tag';
  IF source."definition" = '' THEN RETURN item; END IF;
  item."title" := source."name"; item."body" := source."definition"; item."public" := true; item."names" := search_fold(source."name");
  item."words" := search_marks('{about,tag}', '{}') || search_words(source."name", 'A') || search_words(source."definition", 'C')
    || search_initials(source."name", true);
  RETURN item;
END $function$;

CREATE TRIGGER search_rows AFTER INSERT OR DELETE OR UPDATE OF slug, title, "otherNames", url, kind, author, year, line, tags ON public."Resource" FOR EACH ROW EXECUTE FUNCTION search_write();

-- Adds initials to what is indexed already.
SELECT search_keep(search_item(source)) FROM "Event" source;
SELECT search_keep(search_item(source)) FROM "Topic" source;
SELECT search_keep(search_item(source)) FROM "NotesTopic" source;
SELECT search_keep(search_item(source)) FROM "Entry" source;
SELECT search_keep(search_item(source)) FROM "Resource" source;
SELECT search_keep(search_item(tag)) FROM "Tag" tag WHERE "definition" <> '';
