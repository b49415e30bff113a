-- Saves the public title or slug as a former one on unpublishing. Renaming a draft saves none, because a draft's were never
-- public.
CREATE FUNCTION keep_public_address() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, public AS $$
BEGIN
  CASE TG_TABLE_NAME
    WHEN 'Event' THEN INSERT INTO "FormerSlug" ("slug", "eventId") VALUES (OLD."slug", OLD."id") ON CONFLICT DO NOTHING;
    WHEN 'Entry' THEN NEW."formerTitles" := array_remove(NEW."formerTitles", OLD."title") || OLD."title";
    WHEN 'NotesTopic' THEN NEW."formerSlugs" := array_remove(NEW."formerSlugs", OLD."slug") || OLD."slug";
  END CASE;
  RETURN NEW;
END $$;
CREATE TRIGGER keep_public_address AFTER UPDATE OF "status" ON "Event" FOR EACH ROW
  WHEN (event_is_public(OLD) AND NOT event_is_public(NEW)) EXECUTE FUNCTION keep_public_address();
CREATE TRIGGER keep_public_address BEFORE UPDATE OF "status" ON "Entry" FOR EACH ROW
  WHEN (OLD."status" <> 'draft' AND NEW."status" = 'draft') EXECUTE FUNCTION keep_public_address();
CREATE TRIGGER keep_public_address BEFORE UPDATE OF "day" ON "NotesTopic" FOR EACH ROW
  WHEN (OLD."day" IS NOT NULL AND NEW."day" IS NULL AND OLD."slug" <> '') EXECUTE FUNCTION keep_public_address();
