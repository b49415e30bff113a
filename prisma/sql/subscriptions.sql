-- "OptOut" stores this hash instead of the address.
CREATE FUNCTION email_hash(address text) RETURNS bytea LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT sha256(convert_to(address, 'UTF8'))
$$;

-- Whether an address gets no bulk email. Its subscription decides, if it has one.
CREATE FUNCTION has_unsubscribed(address text) RETURNS boolean LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT coalesce(
    (SELECT s."endedAt" IS NOT NULL FROM "Subscription" s WHERE s."email" = address),
    EXISTS (SELECT 1 FROM "OptOut" o WHERE o."emailHash" = email_hash(address)))
$$;

-- Records an unsubscribe in "OptOut" when its subscription is deleted.
CREATE FUNCTION keep_opt_out() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO "OptOut" VALUES (email_hash(OLD."email"), OLD."endedAt", OLD."formerIds" || OLD."id")
    ON CONFLICT ("emailHash") DO UPDATE
    SET "endedAt" = EXCLUDED."endedAt", "formerIds" = "OptOut"."formerIds" || EXCLUDED."formerIds";
  RETURN NULL;
END $$;
CREATE TRIGGER keep_opt_out AFTER DELETE ON "Subscription" FOR EACH ROW
  WHEN (OLD."endedAt" IS NOT NULL AND NOT OLD."undeliverable") EXECUTE FUNCTION keep_opt_out();
