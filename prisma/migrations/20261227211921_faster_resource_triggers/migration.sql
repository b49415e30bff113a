DROP TRIGGER mentions_rows ON "Resource";

CREATE OR REPLACE FUNCTION public.links_adopt(target uuid, VARIADIC keys text[])
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
DECLARE wanted text;
BEGIN
  FOR wanted IN SELECT DISTINCT "key" FROM (
    SELECT DISTINCT "key", "targetId" FROM "LinkBinding" WHERE "key" = ANY (keys) OFFSET 0) bound WHERE NOT link_is_bound("targetId")
  LOOP
    CONTINUE WHEN NOT EXISTS (SELECT FROM public_target(target, wanted));
    PERFORM mentions_lock();
    UPDATE "LinkBinding" SET "targetId" = (SELECT "id" FROM link_target(wanted)) WHERE "key" = wanted AND NOT link_is_bound("targetId");
  END LOOP;
END $function$;

CREATE OR REPLACE FUNCTION public.links_write()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE changed record;
BEGIN
  IF TG_OP = 'DELETE' THEN changed := OLD; ELSE changed := NEW; END IF;
  CASE TG_TABLE_NAME
    WHEN 'SiteText' THEN
      PERFORM links_bind('site:' || changed."key", (SELECT "tree" FROM "SiteText" WHERE "key" = changed."key"), NULL, NULL);
    WHEN 'Entry' THEN
      PERFORM links_bind('page:' || changed."id", (SELECT "tree" FROM "Entry" WHERE "id" = changed."id"), NULL, NULL);
    WHEN 'Notes' THEN
      PERFORM links_bind('notes:' || changed."eventId", (SELECT "tree" FROM "Notes" WHERE "eventId" = changed."eventId"), changed."eventId", NULL);
      PERFORM links_adopt("id", name_key('/notes/' || "slug")) FROM "Event" WHERE "id" = changed."eventId";
    WHEN 'Event' THEN
      PERFORM links_bind('event:' || changed."id", (SELECT "summaryTree" FROM "Event" WHERE "id" = changed."id"), changed."id", changed."seriesId");
      PERFORM links_adopt("id", name_key("title"), name_key("slug"), name_key('/events/' || "slug"), name_key('/notes/' || "slug"))
         FROM "Event" WHERE "id" = changed."id";
    WHEN 'NotesTopic' THEN
      PERFORM links_adopt(t."id", name_key(t."title"), name_key('/notes/' || e."slug" || '/' || t."slug"))
         FROM "NotesTopic" t JOIN "Event" e ON e."id" = t."eventId" WHERE t."id" = changed."id" AND t."slug" <> '';
    WHEN 'LibraryKey' THEN
      IF EXISTS (SELECT FROM "LinkBinding" WHERE "key" = changed."key") THEN
        PERFORM links_adopt(coalesce(changed."entryId", changed."resourceId"), changed."key");
      END IF;
  END CASE;
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.url_key(url text)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE STRICT
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  rest text := url_escapes(trim(url));
  host text; path text; query text; fragment text; key text;
BEGIN
  IF rest !~* '^https?://[^/?#]' THEN RETURN NULL; END IF;
  fragment := regexp_replace(split_part(rest, '#', 2), ':~:.*|^(?:readme|top|utm_.*)$', '');
  rest := regexp_replace(split_part(rest, '#', 1), '^[^/]*//(?:[^/?]*@)?', '');
  host := substring(rest FROM '^[^/?]*');
  path := split_part(substr(rest, length(host) + 1), '?', 1);
  query := substr(rest, length(host || path) + 2);
  host := regexp_replace(lower(host), '^www\.|:(?:80|443)$', '', 'g');
  path := rtrim(path, '/');
  IF host = 'youtu.be' THEN
    query := 'v=' || ltrim(path, '/'); host := 'youtube.com'; path := '/watch';
  ELSIF host IN ('youtube.com', 'm.youtube.com', 'music.youtube.com') AND path = '/watch' THEN
    query := coalesce(substring('&' || query FROM '&(v=[^&]*)'), query); host := 'youtube.com';
  ELSIF host ~ '^(?:m\.)?youtube(?:-nocookie)?\.com$' AND path ~ '^/(?:live|shorts|embed|v)/(?!videoseries$|live_stream$)[^/]+$' THEN
    query := 'v=' || split_part(path, '/', 3); host := 'youtube.com'; path := '/watch';
  ELSIF host = 'arxiv.org' THEN
    path := regexp_replace(regexp_replace(path, '^/pdf/', '/abs/'), '(?:v\d+)?(?:\.pdf)?$', '');
  END IF;
  IF query = '' THEN query := NULL;
  ELSE query := (SELECT string_agg(pair, '&' ORDER BY pair COLLATE "C") FROM unnest(string_to_array(query, '&')) pair
    WHERE pair <> '' AND split_part(pair, '=', 1) !~*
      '^(?:utm_.*|(?:fb|g|d|ms|tw|tt|y)cli?k?id|[gw]braid|mc_[ce]id|_hs(?:enc|mi)|_g[al]|igsh(?:id)?|si|mkt_tok|ref_src|trk|trackingid|li_fat_id)$');
  END IF;
  key := host || path || coalesce('?' || query, '') || coalesce('#' || nullif(fragment, ''), '');
  -- An index entry has room for 2,700 bytes.
  RETURN CASE WHEN length(key) > 600 THEN left(key, 500) || md5(key) ELSE key END;
END $function$;

CREATE OR REPLACE FUNCTION public.name_key(name text)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE STRICT
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  RETURN CASE WHEN name ~ '^/(?:resources|notes|events)/' THEN left(url_escapes(rtrim(substring(name FROM '^[^?#]*'), '/')), 600)
    ELSE '[[' || coalesce(nullif(trim('-' FROM regexp_replace(
      regexp_replace(replace(lower(normalize(left(name, 200), NFC)), '#', 'sharp'), '[''\u2019]', '', 'g'),
      '[\u0001-\u002a\u002c-\u002f\u003a-\u0040\u005b-\u0060\u007b-\u00bf\u2000-\u206f\u3000-\u3004]+', '-', 'g')), ''), md5(name)) || ']]' END;
END $function$;

CREATE OR REPLACE FUNCTION public.resource_keys(address_key text, title text, slug text)
 RETURNS text[]
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  SELECT array_remove(ARRAY[address_key, public.name_key(title), public.name_key(slug), public.name_key('/resources/item/' || slug)], NULL)
$function$;

CREATE OR REPLACE FUNCTION public.library_keys_of_new_resources()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET jit TO 'off'
AS $function$
BEGIN
  INSERT INTO "LibraryKey" ("key", "rank", "resourceId", "createdAt")
  SELECT own."key", 3, r."id", r."createdAt" FROM added r, LATERAL (SELECT DISTINCT unnest(resource_keys(r."urlKey", r."title", r."slug"))) own("key");
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.library_keys_of_resource(resource "Resource")
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE keys text[] := resource_keys(resource."urlKey", resource."title", resource."slug");
BEGIN
  WITH ranked AS (
    UPDATE "LibraryKey" SET "rank" = CASE WHEN "key" = ANY (keys) THEN 3 ELSE 4 END
     WHERE "resourceId" = resource."id" AND ("rank" = 3) <> ("key" = ANY (keys))
  )
  INSERT INTO "LibraryKey" ("key", "rank", "resourceId", "createdAt")
  SELECT *, 3, resource."id", resource."createdAt" FROM (
    SELECT unnest(keys) EXCEPT SELECT "key" FROM "LibraryKey" WHERE "resourceId" = resource."id") added;
END $function$;

CREATE OR REPLACE FUNCTION public.search_fold(given text)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE STRICT
 SET search_path TO 'pg_catalog'
AS $function$
BEGIN
  RETURN trim(regexp_replace(
    replace(replace(replace(replace(replace(
      translate(lower(regexp_replace(normalize(given, NFKD), '[\u0300-\u036f]', '', 'g')), 'øłđı', 'oldi'),
      'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'c++', 'cplusplus '), 'c#', 'csharp '),
    '[\u0001-\u002f\u003a-\u0040\u005b-\u0060\u007b-\u00bf\u2000-\u206f\u3000-\u303f]+', ' ', 'g'));
END $function$;

CREATE OR REPLACE FUNCTION public.search_names(given text)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE STRICT
 SET search_path TO 'pg_catalog'
AS $function$
DECLARE names text; word text;
BEGIN
  -- Most texts have none, and one test is quicker than five.
  IF given ~ '#|Go|IT|US|\.[Nn]' THEN
    names := concat_ws(' ',
      (SELECT string_agg(hit[1] || 'sharp', ' ') FROM regexp_matches(given, '\m([A-BD-Za-bd-z])#(?!\w)', 'g') hit),
      (SELECT string_agg(hit[1] || 'caps', ' ') FROM regexp_matches(given, '\m(IT|US)\M', 'g') hit),
      CASE WHEN given ~ '\.NET\M|(?:^|\W)\.[Nn]et\M' THEN 'dotnet' END,
      CASE WHEN given ~ '\mGo\M' THEN 'golang' END);
  END IF;
  IF given !~ '[[:alnum:]][./_-][[:alnum:]]' THEN RETURN names; END IF;
  FOREACH word IN ARRAY regexp_split_to_array(given, '[^[:alnum:]./_-]+') LOOP
    IF length(word) <= 40 AND word ~ '[[:alnum:]][./_-][[:alnum:]]' THEN names := concat_ws(' ', names, translate(word, '-./_', '')); END IF;
  END LOOP;
  RETURN names;
END $function$;

CREATE OR REPLACE FUNCTION public.search_initials(given text, is_title boolean)
 RETURNS tsvector
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  prefix CONSTANT text := CASE WHEN is_title THEN 'initials:' ELSE 'phrase:' END;
  -- One character for each word: a small word's is in upper case, and punctuation is a space.
  letters text COLLATE "C" := '';
  part text COLLATE "C";
  word text;
  marks text[] := '{}';
BEGIN
  -- Loops, because starting a query costs more than these few words.
  FOREACH word IN ARRAY string_to_array(search_fold(regexp_replace(left(coalesce(given, ''), 1000), '[,;:!?()]|\. | [-–—|] ', ' fullstop ', 'g')), ' ') LOOP
    letters := letters || CASE WHEN word = 'fullstop' THEN ' ' WHEN word = 's' THEN '' WHEN word = 'two' THEN '2' WHEN word = 'three' THEN '3'
      WHEN word = ANY ('{a,an,and,are,as,at,be,but,by,can,do,for,from,had,has,have,how,i,if,in,is,it,its,no,not,of,on,or,our,so,than,
        that,the,their,then,they,this,to,was,we,were,what,when,who,why,with,you,your}') THEN upper(left(word, 1)) ELSE left(word, 1) END;
  END LOOP;
  FOREACH part IN ARRAY regexp_split_to_array(letters, '[^a-z0-9]+') LOOP
    FOR size IN 3..least(5, length(part)) LOOP
      FOR start IN 1..length(part) - size + 1 LOOP marks := marks || (prefix || substr(part, start, size)); END LOOP;
    END LOOP;
  END LOOP;
  IF is_title THEN
    FOREACH part IN ARRAY string_to_array(letters, ' ') LOOP
      FOREACH word IN ARRAY ARRAY[part, ltrim(part, 'AT'), regexp_replace(part, '[A-Z]', '', 'g')] LOOP
        IF length(word) BETWEEN 3 AND 8 THEN marks := marks || (prefix || lower(word)); END IF;
      END LOOP;
    END LOOP;
  END IF;
  RETURN array_to_tsvector(marks);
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
    SELECT string_agg(search_without(concat_ws(' ', t."title", m."said"), search_hidden(m."eventId")), ' ') INTO context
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

CREATE TRIGGER mentions_new AFTER INSERT ON public."Resource" REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION library_keys_of_new_resources();

CREATE TRIGGER mentions_rows AFTER UPDATE OF url, title, slug ON public."Resource" FOR EACH ROW EXECUTE FUNCTION mentions_write();
