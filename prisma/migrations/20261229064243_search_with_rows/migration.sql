DROP TRIGGER search_changes ON "Event";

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
  item."day" := source."date"; item."public" := source."status" <> 'draft'; item."names" := search_fold(source."title");
  item."words" := search_marks('{event}', '{}') || search_when(source."date") || search_words(source."title", 'A')
    || search_words(CASE WHEN source."mode" <> 'online' THEN source."place" END, 'B') || search_words(item."body", 'C')
    || search_initials(source."title", true);
  RETURN item;
END $function$;

CREATE TRIGGER search_changes AFTER UPDATE ON public."Event" FOR EACH ROW WHEN (((old.title IS DISTINCT FROM new.title) OR (old."summaryTree" IS DISTINCT FROM new."summaryTree") OR (old."with" IS DISTINCT FROM new."with") OR (old.status IS DISTINCT FROM new.status) OR (old.mode IS DISTINCT FROM new.mode) OR (old.place IS DISTINCT FROM new.place) OR (old.slug IS DISTINCT FROM new.slug) OR (old.date IS DISTINCT FROM new.date))) EXECUTE FUNCTION search_write();

-- Adds the "With" rows to what is indexed already.
SELECT search_keep(search_item(source)) FROM "Event" source WHERE "with" <> '[]';
