-- One key for all spellings of a tag: "Peer to peer" and "peer-to-peer" are the same.
CREATE FUNCTION tag_key(name text) RETURNS text LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS $$
  SELECT left(regexp_replace(lower(name), '[ /-]+', '-', 'g'), 80)
$$;

-- The key that a name stands for today: that of its successor, if the tag was renamed or merged and is not in use again.
CREATE FUNCTION current_tag_key(wanted text) RETURNS text LANGUAGE plpgsql STABLE STRICT PARALLEL SAFE SET search_path = pg_catalog, public AS $$
DECLARE own text := tag_key(wanted);
BEGIN
  RETURN coalesce((SELECT "key" FROM "Tag" WHERE "key" = own), (SELECT "successorKey" FROM "FormerTag" WHERE "key" = own), own);
END $$;

-- The tags of a draft are not public, so it has no keys.
CREATE FUNCTION tag_keep_keys() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, public AS $$
BEGIN
  NEW."tagKeys" := ARRAY(SELECT DISTINCT tag_key(tag) FROM unnest(NEW."tags") tag);
  IF TG_TABLE_NAME = 'Entry' THEN
    IF NEW."status" <> 'published' THEN NEW."tagKeys" := '{}'; END IF;
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER tag_keys BEFORE INSERT OR UPDATE OF "tags" ON "Resource" FOR EACH ROW EXECUTE FUNCTION tag_keep_keys();
CREATE TRIGGER tag_keys BEFORE INSERT OR UPDATE OF "tags", "status" ON "Entry" FOR EACH ROW EXECUTE FUNCTION tag_keep_keys();

-- Maintains a row in "Tag" for each tag in use, with its count. Runs once per statement, so that an import updates each tag
-- once.
CREATE FUNCTION tag_count() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, public AS $$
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
END $$;
CREATE TRIGGER tag_inserts AFTER INSERT ON "Resource" REFERENCING NEW TABLE AS new_rows EXECUTE FUNCTION tag_count();
CREATE TRIGGER tag_updates AFTER UPDATE ON "Resource" REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows EXECUTE FUNCTION tag_count();
CREATE TRIGGER tag_deletes AFTER DELETE ON "Resource" REFERENCING OLD TABLE AS old_rows EXECUTE FUNCTION tag_count();
CREATE TRIGGER tag_inserts AFTER INSERT ON "Entry" REFERENCING NEW TABLE AS new_rows EXECUTE FUNCTION tag_count();
CREATE TRIGGER tag_updates AFTER UPDATE ON "Entry" REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows EXECUTE FUNCTION tag_count();
CREATE TRIGGER tag_deletes AFTER DELETE ON "Entry" REFERENCING OLD TABLE AS old_rows EXECUTE FUNCTION tag_count();
