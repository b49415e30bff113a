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
      -- Where `visible` stands as whole words, a placeholder keeps `part` from being removed.
      said := regexp_replace(said, '(?<!\w)' || regexp_replace(visible, '[][\\^$.|?*+(){}]', '\\\&', 'g') || '(?!\w)',
        replace(replace(visible, part, placeholder), '\', '\\'), 'g');
    END LOOP;
    said := replace(said, CASE WHEN length(part) < 12 THEN ' ' || part || ' ' ELSE part END, ' ');
    said := replace(said, placeholder, part);
  END LOOP;
  RETURN trim(said);
END $function$;

CREATE OR REPLACE FUNCTION public.search_notes_again()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE board uuid := coalesce(NEW."boardId", OLD."boardId");
BEGIN
  IF notes_day(board) IS NOT NULL THEN
    PERFORM mentions_lock();
    PERFORM search_keep(search_item(topic)) FROM "NotesTopic" topic WHERE "eventId" = board;
    PERFORM search_keep(search_item(resource)) FROM "Resource" resource
      WHERE "id" IN (SELECT "resourceId" FROM "Mention" WHERE "eventId" = board);
  END IF;
  PERFORM search_keep(search_item(notes)) FROM "Notes" notes WHERE "eventId" = board;
  RETURN NULL;
END $function$;

CREATE TRIGGER search_spared_new AFTER INSERT ON public."Topic" FOR EACH ROW WHEN (
        CASE
            WHEN (notes_day(new."boardId") IS NOT NULL) THEN (search_hidden(new."boardId") <> '{}'::text[])
            ELSE NULL::boolean
        END) EXECUTE FUNCTION search_notes_again();

CREATE TRIGGER search_spared_new AFTER INSERT ON public."Line" FOR EACH ROW WHEN (
        CASE
            WHEN (notes_day(new."boardId") IS NOT NULL) THEN (search_hidden(new."boardId") <> '{}'::text[])
            ELSE NULL::boolean
        END) EXECUTE FUNCTION search_notes_again();
