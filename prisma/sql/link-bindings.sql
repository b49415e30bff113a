-- Writes "LinkBinding" (docs/mentions.md). The triggers run at commit, so that every row of the transaction can be a link
-- target.

-- Whether a link is bound to something that still exists, public or not.
CREATE FUNCTION link_is_bound(target uuid) RETURNS boolean LANGUAGE plpgsql STABLE SET search_path = pg_catalog, public AS $$
BEGIN
  RETURN EXISTS (SELECT FROM "Entry" WHERE "id" = target) OR EXISTS (SELECT FROM "Resource" WHERE "id" = target)
    OR EXISTS (SELECT FROM "Event" WHERE "id" = target) OR EXISTS (SELECT FROM "NotesTopic" WHERE "id" = target);
END $$;

-- Binds the new links of a text. `tree` is null if the text was deleted. The events of a series share their description,
-- so a new one takes over the bindings of the others.
CREATE FUNCTION links_bind(text_id text, tree jsonb, own uuid, series uuid) RETURNS void LANGUAGE plpgsql
SET search_path = pg_catalog, public SET enable_seqscan = off SET jit = off AS $$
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
END $$;

-- Binds the links that were waiting for one of these keys to the target that now has it.
CREATE FUNCTION links_adopt(target uuid, VARIADIC keys text[]) RETURNS void LANGUAGE plpgsql
SET search_path = pg_catalog, public SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE wanted text;
BEGIN
  FOR wanted IN SELECT DISTINCT "key" FROM (
    SELECT DISTINCT "key", "targetId" FROM "LinkBinding" WHERE "key" = ANY (keys) OFFSET 0) bound WHERE NOT link_is_bound("targetId")
  LOOP
    CONTINUE WHEN NOT EXISTS (SELECT FROM public_target(target, wanted));
    PERFORM mentions_lock();
    UPDATE "LinkBinding" SET "targetId" = (SELECT "id" FROM link_target(wanted)) WHERE "key" = wanted AND NOT link_is_bound("targetId");
  END LOOP;
END $$;

-- Reads each row again, because it may have changed since the statement that fired the trigger.
CREATE FUNCTION links_write() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, public SET enable_seqscan = off SET jit = off AS $$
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
END $$;
CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF "tree" ON "SiteText"
  INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();
CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF "tree" ON "Entry"
  INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();
CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF "tree", "status" ON "Notes"
  INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();
CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR DELETE OR UPDATE OF "summaryTree", "title", "slug", "status" ON "Event"
  INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION links_write();
CREATE CONSTRAINT TRIGGER links_write AFTER INSERT OR UPDATE OF "day" ON "NotesTopic"
  INITIALLY DEFERRED FOR EACH ROW WHEN (NEW."day" IS NOT NULL) EXECUTE FUNCTION links_write();
CREATE CONSTRAINT TRIGGER links_write AFTER INSERT ON "LibraryKey"
  INITIALLY DEFERRED FOR EACH ROW WHEN (NEW."key" ~ '^[[/]') EXECUTE FUNCTION links_write();
