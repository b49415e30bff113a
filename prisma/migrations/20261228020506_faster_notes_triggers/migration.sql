CREATE OR REPLACE FUNCTION public.event_cover()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET jit TO 'off'
AS $function$
BEGIN
  SELECT cover_seed(NEW."id", color) INTO NEW."coverSeed"
    FROM generate_series(0, 8) AS color
    LEFT JOIN (
      (SELECT e."coverSeed", row_number() OVER (ORDER BY e."startsAt" DESC) AS distance FROM "Event" e
        WHERE e."startsAt" <= NEW."startsAt" ORDER BY e."startsAt" DESC LIMIT 8)
      UNION ALL
      (SELECT e."coverSeed", row_number() OVER (ORDER BY e."startsAt") FROM "Event" e
        WHERE e."startsAt" > NEW."startsAt" ORDER BY e."startsAt" LIMIT 8)
    ) near ON near."coverSeed" % 9 = color
    GROUP BY color ORDER BY min(near.distance) DESC NULLS FIRST, color LIMIT 1;
  RETURN NEW;
END $function$;

CREATE OR REPLACE FUNCTION public.links_bind(text_id text, tree jsonb, own uuid, series uuid)
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  -- Most texts only link to other sites, and this test costs much less than listing the links.
  has_own_links boolean := jsonb_path_exists(tree, 'strict $.**?(exists(@.dataWiki) || @.href like_regex "^(?!https?://)")');
  keys text[] := CASE WHEN has_own_links THEN ARRAY(SELECT DISTINCT "key" FROM tree_links(tree) WHERE "name" IS NOT NULL) ELSE '{}' END;
  -- A version that is restored needs the bindings of links that were removed since.
  has_versions boolean := tree IS NOT NULL AND text_id ~ '^(?:notes|page):';
BEGIN
  DELETE FROM "LinkBinding" WHERE "source" = text_id AND "key" <> ALL (keys) AND ("targetId" IS NULL OR NOT has_versions);
  IF keys = '{}' THEN RETURN; END IF;
  INSERT INTO "LinkBinding" AS b ("source", "key", "targetId")
  SELECT text_id, wanted, coalesce(
      (SELECT other."targetId" FROM "Event" e JOIN "LinkBinding" other ON other."source" = 'event:' || e."id" AND other."key" = wanted
        WHERE e."seriesId" = series AND link_is_bound(other."targetId") ORDER BY e."startsAt" DESC LIMIT 1),
      (SELECT "id" FROM link_target(wanted, own)))
    FROM unnest(keys) wanted
   WHERE NOT link_is_bound((SELECT "targetId" FROM "LinkBinding" WHERE "source" = text_id AND "key" = wanted))
  ON CONFLICT ("source", "key") DO UPDATE SET "targetId" = excluded."targetId" WHERE excluded."targetId" IS NOT NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.search_words(given text, weight "char")
 RETURNS tsvector
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  unspaced CONSTANT text :=
    '[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3005\u3041-\u3096\u30a1-\u30fa\u30fc-\u30ff\u3400-\u9fff\uac00-\ud7af\U00020000-\U0003134f]+';
  composed text := coalesce(given, '');
  spaced text := composed;
  extended text;
  folded text;
  words tsvector;
BEGIN
  IF composed = '' THEN RETURN ''; END IF;
  IF octet_length(composed) > length(composed) THEN
    composed := normalize(composed, NFKC);
    spaced := regexp_replace(composed, unspaced, ' ', 'g');
  END IF;
  extended := concat_ws(' ', composed, nullif(spaced, composed), search_names(spaced));
  folded := search_fold(extended);
  words := to_tsvector('simple', folded) || to_tsvector('english', folded);
  IF spaced <> composed THEN
    words := words || (SELECT string_agg(DISTINCT quote_literal(pair) || ':1', ' ')::tsvector
      FROM regexp_matches(composed, unspaced, 'g') run,
           LATERAL (SELECT letter || lead(letter, 1, '') OVER (ORDER BY nth) AS pair
                      FROM unnest(string_to_array(run[1], NULL)) WITH ORDINALITY AS letters(letter, nth)) pairs);
  END IF;
  RETURN setweight(words, weight) || search_parts(CASE WHEN extended = spaced THEN folded ELSE search_fold(spaced) END);
END $function$;
