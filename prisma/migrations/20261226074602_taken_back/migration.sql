DROP TRIGGER search_changes ON "Topic";

-- AlterTable
ALTER TABLE "Topic" ADD COLUMN     "takenBack" BOOLEAN NOT NULL DEFAULT false;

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
    || search_words(source."title", 'A') || search_words(source."details", 'C');
  RETURN item;
END $function$;

CREATE TRIGGER search_changes AFTER UPDATE ON public."Topic" FOR EACH ROW WHEN ((((((old.title IS DISTINCT FROM new.title) OR (old.details IS DISTINCT FROM new.details)) OR (old.hidden IS DISTINCT FROM new.hidden)) OR (old."takenBack" IS DISTINCT FROM new."takenBack")) OR ((old.status = ANY (ARRAY['removed'::"TopicStatus", 'merged'::"TopicStatus"])) IS DISTINCT FROM (new.status = ANY (ARRAY['removed'::"TopicStatus", 'merged'::"TopicStatus"]))))) EXECUTE FUNCTION search_write();

-- Logs get the flag too, so that a replay gives the same board.
UPDATE "BoardCommand" SET "events" = (
  SELECT jsonb_agg(CASE e ->> 'type' WHEN 'topic-edited' THEN e || '{"takenBack": true}' ELSE e END ORDER BY nth)
    FROM jsonb_array_elements("events") WITH ORDINALITY AS events(e, nth))
 WHERE "type" = 'forget' AND "events" @> '[{"type": "topic-edited"}]';

-- The command that last wrote a topic's title tells whether someone typed it. Topics from an export have no log, so their texts decide.
UPDATE "Topic" t SET "takenBack" = true
 WHERE t."title" = 'Taken back by its author' AND t."details" = '' AND coalesce((
   SELECT c."type" = 'forget' FROM "BoardCommand" c, jsonb_array_elements(c."events") e
    WHERE c."boardId" = t."boardId" AND e ->> 'topicId' = t."id"::text AND e ->> 'type' IN ('topic-proposed', 'topic-edited')
    ORDER BY c."version" DESC LIMIT 1), true);

-- The other topics with this title were missing from the search index.
SELECT search_keep(search_item(topic)) FROM "Topic" topic WHERE "title" = 'Taken back by its author';
