-- "RetiredEmail" stores this hash instead of the address.
CREATE FUNCTION keyed_email_hash(key uuid, address text) RETURNS bytea LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT sha256(uuid_send(key) || convert_to(address, 'UTF8'))
$$;

-- Keeps imports from bringing back the address of a deleted person, or a former address, and keeps its block. The first row makes the key.
CREATE FUNCTION retire_email() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  site_key uuid := coalesce((SELECT "key" FROM "RetiredEmail" LIMIT 1), gen_random_uuid());
BEGIN
  INSERT INTO "RetiredEmail" ("hash", "key", "retiredAt", "blocked")
    VALUES (keyed_email_hash(site_key, OLD."email"), site_key, clock_timestamp(), OLD."removedAt" IS NOT NULL)
    ON CONFLICT ("hash") DO UPDATE SET "retiredAt" = EXCLUDED."retiredAt", "blocked" = EXCLUDED."blocked";
  RETURN NULL;
END $$;
CREATE TRIGGER retire_deleted_email AFTER DELETE ON "Person" FOR EACH ROW EXECUTE FUNCTION retire_email();
CREATE TRIGGER retire_changed_email AFTER UPDATE OF "email" ON "Person" FOR EACH ROW
  WHEN (OLD."email" <> NEW."email") EXECUTE FUNCTION retire_email();
