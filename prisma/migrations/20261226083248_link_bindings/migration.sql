-- Where the stored links lead today. This comes first, because the rules for names change below.
CREATE TEMPORARY TABLE stored_links AS
WITH links AS MATERIALIZED (
  SELECT DISTINCT texts."source", l."key" FROM (
    SELECT 'notes:' || "eventId", "tree" FROM "Notes"
    UNION ALL SELECT 'page:' || "id", "tree" FROM "Entry"
    UNION ALL SELECT 'event:' || "id", "summaryTree" FROM "Event"
    UNION ALL SELECT 'site:' || "key", "tree" FROM "SiteText"
  ) texts("source", "tree"), tree_links(texts."tree") l WHERE l."name" IS NOT NULL
), targets AS MATERIALIZED (
  SELECT "key", (SELECT "id" FROM link_target("key")) AS "targetId" FROM links GROUP BY "key"
)
SELECT "source", "key", "targetId" FROM links JOIN targets USING ("key");

DROP INDEX "Event_names_idx";

DROP FUNCTION link_target(text);

-- CreateTable
CREATE TABLE "LinkBinding" (
    "source" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "targetId" UUID,

    CONSTRAINT "LinkBinding_pkey" PRIMARY KEY ("source","key")
);

-- CreateIndex
CREATE INDEX "LinkBinding_key_idx" ON "LinkBinding"("key");

-- CreateIndex
CREATE INDEX "LinkBinding_targetId_idx" ON "LinkBinding"("targetId");

CREATE OR REPLACE FUNCTION public.keep_public_address()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  CASE TG_TABLE_NAME
    WHEN 'Event' THEN INSERT INTO "FormerSlug" ("slug", "eventId") VALUES (OLD."slug", OLD."id") ON CONFLICT DO NOTHING;
    WHEN 'Entry' THEN NEW."formerTitles" := array_remove(NEW."formerTitles", OLD."title") || OLD."title";
    WHEN 'NotesTopic' THEN NEW."formerSlugs" := array_remove(NEW."formerSlugs", OLD."slug") || OLD."slug";
  END CASE;
  RETURN NEW;
END $function$;

CREATE OR REPLACE FUNCTION public.link_is_bound(target uuid)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM "Entry" WHERE "id" = target) OR EXISTS (SELECT FROM "Resource" WHERE "id" = target)
    OR EXISTS (SELECT FROM "Event" WHERE "id" = target) OR EXISTS (SELECT FROM "NotesTopic" WHERE "id" = target);
END $function$;

CREATE OR REPLACE FUNCTION public.links_bind(text_id text, tree jsonb, own uuid, series uuid)
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  keys text[] := ARRAY(SELECT DISTINCT "key" FROM tree_links(tree) WHERE "name" IS NOT NULL);
  -- A version that is restored needs the bindings of links that were removed since.
  has_versions boolean := tree IS NOT NULL AND text_id ~ '^(?:notes|page):';
BEGIN
  DELETE FROM "LinkBinding" WHERE "source" = text_id AND "key" <> ALL (keys) AND ("targetId" IS NULL OR NOT has_versions);
  INSERT INTO "LinkBinding" AS b ("source", "key", "targetId")
  SELECT text_id, wanted, coalesce(
      (SELECT other."targetId" FROM "Event" e JOIN "LinkBinding" other ON other."source" = 'event:' || e."id" AND other."key" = wanted
        WHERE e."seriesId" = series AND link_is_bound(other."targetId") ORDER BY e."startsAt" DESC LIMIT 1),
      (SELECT "id" FROM link_target(wanted, own)))
    FROM unnest(keys) wanted
   WHERE NOT link_is_bound((SELECT "targetId" FROM "LinkBinding" WHERE "source" = text_id AND "key" = wanted))
  ON CONFLICT ("source", "key") DO UPDATE SET "targetId" = excluded."targetId" WHERE excluded."targetId" IS NOT NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.links_adopt(target uuid, VARIADIC keys text[])
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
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
      PERFORM links_adopt(coalesce(changed."entryId", changed."resourceId"), changed."key");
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
  query := (SELECT string_agg(pair, '&' ORDER BY pair COLLATE "C") FROM unnest(string_to_array(query, '&')) pair
    WHERE pair <> '' AND split_part(pair, '=', 1) !~*
      '^(?:utm_.*|(?:fb|g|d|ms|tw|tt|y)cli?k?id|[gw]braid|mc_[ce]id|_hs(?:enc|mi)|_g[al]|igsh(?:id)?|si|mkt_tok|ref_src|trk|trackingid|li_fat_id)$');
  key := host || path || coalesce('?' || query, '') || coalesce('#' || nullif(fragment, ''), '');
  -- An index entry has room for 2,700 bytes.
  RETURN CASE WHEN length(key) > 600 THEN left(key, 500) || md5(key) ELSE key END;
END $function$;

CREATE OR REPLACE FUNCTION public.library_target(wanted text, OUT "resourceId" uuid, OUT "entryId" uuid)
 RETURNS record
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  SELECT k."resourceId", k."entryId" INTO "resourceId", "entryId" FROM "LibraryKey" k
   WHERE k."key" IN (wanted, split_part(wanted, '#', 1)) ORDER BY k."key" <> wanted, k."rank" = 4, k."rank", k."createdAt", k."id" LIMIT 1;
END $function$;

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
     WHERE e."id" = target AND e."status" <> 'draft' AND (n."eventId" IS NOT NULL OR wanted NOT LIKE '/notes/%')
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
        WHERE name_key(e."title") = wanted AND e."status" <> 'draft'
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

CREATE OR REPLACE FUNCTION public.link_target_in(text_id text, wanted text)
 RETURNS TABLE(kind text, id uuid, title text, slug text, topic text)
 LANGUAGE plpgsql
 STABLE ROWS 1
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE bound uuid := (SELECT b."targetId" FROM "LinkBinding" b WHERE b."source" = text_id AND b."key" = wanted);
BEGIN
  IF bound IS NULL THEN RETURN QUERY SELECT * FROM link_target(wanted);
  ELSE RETURN QUERY SELECT * FROM public_target(bound, wanted);
  END IF;
END $function$;

CREATE OR REPLACE FUNCTION public.mention_target(text_id text, wanted text, OUT "resourceId" uuid, OUT "entryId" uuid)
 RETURNS record
 LANGUAGE plpgsql
 STABLE
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE bound uuid := (SELECT "targetId" FROM "LinkBinding" WHERE "source" = text_id AND "key" = wanted);
BEGIN
  IF bound IS NULL THEN
    SELECT * INTO "resourceId", "entryId" FROM library_target(wanted);
  ELSE
    "resourceId" := (SELECT "id" FROM "Resource" WHERE "id" = bound);
    "entryId" := (SELECT "id" FROM "Entry" WHERE "id" = bound AND "status" = 'published');
  END IF;
END $function$;

CREATE OR REPLACE FUNCTION public.mention_source(event_id uuid, page_id uuid)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  SELECT coalesce('notes:' || event_id::text, 'page:' || page_id::text)
$function$;

CREATE OR REPLACE FUNCTION public.mentions_of_notes(event_id uuid)
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE shown text;
BEGIN
  PERFORM mentions_lock();
  shown := notes_day(event_id);
  UPDATE "NotesTopic" SET "day" = shown WHERE "eventId" = event_id AND "day" IS DISTINCT FROM shown;
  DELETE FROM "Mention" WHERE "eventId" = event_id;
  IF shown IS NULL THEN RETURN; END IF;
  INSERT INTO "Mention" ("eventId", "topicId", "day", "position", "url", "name", "key", "label", "said", "resourceId", "entryId")
  SELECT DISTINCT ON (t."id", l."key") event_id, t."id", shown, l."position", l."url", l."name", l."key", l."label", l."said", target.*
    FROM "Notes" n CROSS JOIN tree_links(n."tree") l CROSS JOIN mention_target('notes:' || event_id, l."key") target
    LEFT JOIN "NotesTopic" t ON t."eventId" = event_id AND l."block" BETWEEN t."firstBlock" AND t."lastBlock"
   WHERE n."eventId" = event_id AND l."key" IS NOT NULL
   -- Of several links to the same thing, the one in a sentence tells most.
   ORDER BY t."id", l."key", l."said" = l."label", l."position";
END $function$;

CREATE OR REPLACE FUNCTION public.mentions_of_page(page "Entry")
 RETURNS void
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
AS $function$
BEGIN
  DELETE FROM "Mention" WHERE "pageId" = page."id";
  PERFORM library_keys_of_page(page);
  IF page."status" <> 'published' THEN RETURN; END IF;
  INSERT INTO "Mention" ("pageId", "day", "position", "url", "name", "key", "label", "said", "resourceId", "entryId")
  SELECT DISTINCT ON (l."key") page."id", page."day", l.*, target.*
    FROM (SELECT "position", "url", "name", "key", "label", "said" FROM tree_links(page."tree")
          UNION ALL
          SELECT 100000 + nth::int, source ->> 'url', NULL, url_key(source ->> 'url'), coalesce(source ->> 'label', ''), ''
            FROM jsonb_path_query(page."sources", '$[*]') WITH ORDINALITY AS sources(source, nth)) l,
         mention_target('page:' || page."id", l."key") target
   WHERE l."key" IS NOT NULL AND target."entryId" IS DISTINCT FROM page."id"
   ORDER BY l."key", l."said" = l."label", l."position";
END $function$;

CREATE OR REPLACE FUNCTION public.mentions_follow_key()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE address text := split_part(coalesce(NEW."key", OLD."key"), '#', 1);
BEGIN
  IF EXISTS (SELECT FROM "Mention" WHERE split_part("key", '#', 1) = address) THEN
    UPDATE "Mention" SET ("resourceId", "entryId") = (SELECT * FROM mention_target(mention_source("eventId", "pageId"), "key"))
     WHERE split_part("key", '#', 1) = address;
  END IF;
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.mentions_follow_binding()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  holder uuid := split_part(NEW."source", ':', 2);
  target record := mention_target(NEW."source", NEW."key");
BEGIN
  UPDATE "Mention" SET "resourceId" = target."resourceId", "entryId" = target."entryId"
   WHERE ("eventId" = holder OR "pageId" = holder) AND "key" = NEW."key"
     AND ("resourceId", "entryId") IS DISTINCT FROM (target."resourceId", target."entryId");
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.tag_count()
 RETURNS trigger
 LANGUAGE plpgsql
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE
  came text[];
  went text[];
BEGIN
  IF TG_OP <> 'DELETE' THEN
    came := ARRAY(
      SELECT (SELECT min(tag) FROM unnest(r."tags") tag WHERE tag_key(tag) = k) FROM new_rows r, unnest(r."tagKeys") k);
  END IF;
  IF TG_OP <> 'INSERT' THEN
    went := ARRAY(SELECT unnest("tagKeys") FROM old_rows);
  END IF;
  INSERT INTO "Tag" AS t ("key", "name", "uses")
  SELECT "key", min("name"), sum("step")
    FROM (SELECT tag_key(tag), tag, 1 FROM unnest(came) tag UNION ALL SELECT k, k, -1 FROM unnest(went) k) change("key", "name", "step")
   GROUP BY "key" HAVING sum("step") <> 0 ORDER BY "key"
  ON CONFLICT ("key") DO UPDATE SET "uses" = t."uses" + excluded."uses";
  IF FOUND THEN
    DELETE FROM "Tag" WHERE "key" = ANY(went) AND "uses" <= 0 AND "definition" = '' AND "stage" IS NULL;
  END IF;
  -- A tag takes the corrected spelling once nothing has the earlier one.
  IF TG_OP = 'UPDATE' THEN
    UPDATE "Tag" t SET "name" = respelled."name"
      FROM (SELECT was, tag FROM old_rows o JOIN new_rows n USING ("id"), unnest(o."tags") was, unnest(n."tags") tag
             WHERE o."tags" <> n."tags" AND was <> tag AND tag_key(was) = tag_key(tag) AND n."tagKeys" <> '{}') respelled("was", "name")
     WHERE t."key" = tag_key(respelled."was") AND t."name" = respelled."was"
       AND NOT EXISTS (SELECT FROM "Resource" WHERE "tagKeys" @> ARRAY[t."key"] AND t."name" = ANY ("tags"))
       AND NOT EXISTS (SELECT FROM "Entry" WHERE "tagKeys" @> ARRAY[t."key"] AND t."name" = ANY ("tags"));
  END IF;
  RETURN NULL;
END $function$;

CREATE TRIGGER keep_public_address AFTER UPDATE OF status ON public."Event" FOR EACH ROW WHEN (((old.status <> 'draft'::"EventStatus") AND (new.status = 'draft'::"EventStatus"))) EXECUTE FUNCTION keep_public_address();

CREATE TRIGGER keep_public_address BEFORE UPDATE OF status ON public."Entry" FOR EACH ROW WHEN (((old.status <> 'draft'::"EntryStatus") AND (new.status = 'draft'::"EntryStatus"))) EXECUTE FUNCTION keep_public_address();

CREATE TRIGGER keep_public_address BEFORE UPDATE OF day ON public."NotesTopic" FOR EACH ROW WHEN (((old.day IS NOT NULL) AND (new.day IS NULL) AND (old.slug <> ''::text))) EXECUTE FUNCTION keep_public_address();

CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF tree ON public."SiteText" DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();

CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF tree ON public."Entry" DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();

CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF tree, status ON public."Notes" DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();

CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF "summaryTree", title, slug, status ON public."Event" DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();

CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR UPDATE OF day ON public."NotesTopic" DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.day IS NOT NULL)) EXECUTE FUNCTION links_write();

CREATE CONSTRAINT TRIGGER links_write AFTER INSERT ON public."LibraryKey" DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.key ~ '^[[/]'::text)) EXECUTE FUNCTION links_write();

CREATE TRIGGER mentions_follow AFTER INSERT OR UPDATE ON public."LinkBinding" FOR EACH ROW WHEN ((new.source ~ '^(?:notes|page):'::text)) EXECUTE FUNCTION mentions_follow_binding();

CREATE TRIGGER pages_changed AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public."LinkBinding" FOR EACH STATEMENT EXECUTE FUNCTION pages_changed();

INSERT INTO "LinkBinding" ("source", "key", "targetId") SELECT * FROM stored_links;
DROP TABLE stored_links;

-- More forms of a YouTube video share a key now.
UPDATE "Mention" SET "key" = url_key("url"), ("resourceId", "entryId") = (SELECT * FROM library_target(url_key("url")))
 WHERE "url" ILIKE '%youtube%' AND "key" <> url_key("url");
UPDATE "Resource" SET "url" = "url" WHERE "url" ILIKE '%youtube%' AND "urlKey" <> url_key("url");

-- The job links addresses without a scheme, drops tracking parameters, and finds the topics of notes again.
DO $$ BEGIN
  IF to_regnamespace('graphile_worker') IS NOT NULL THEN
    PERFORM graphile_worker.add_job('render-texts', job_key := 'render-texts', priority := -1);
  END IF;
END $$;
