-- CreateTable
CREATE TABLE "RetiredEmail" (
    "hash" BYTEA NOT NULL,
    "key" UUID NOT NULL,
    "retiredAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "RetiredEmail_pkey" PRIMARY KEY ("hash")
);

CREATE OR REPLACE FUNCTION public.keyed_email_hash(key uuid, address text)
 RETURNS bytea
 LANGUAGE sql
 STABLE PARALLEL SAFE
AS $function$
  SELECT sha256(uuid_send(key) || convert_to(address, 'UTF8'))
$function$;

CREATE OR REPLACE FUNCTION public.retire_email()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  site_key uuid := coalesce((SELECT "key" FROM "RetiredEmail" LIMIT 1), gen_random_uuid());
BEGIN
  INSERT INTO "RetiredEmail" ("hash", "key", "retiredAt")
    VALUES (keyed_email_hash(site_key, OLD."email"), site_key, clock_timestamp())
    ON CONFLICT ("hash") DO UPDATE SET "retiredAt" = EXCLUDED."retiredAt";
  RETURN NULL;
END $function$;

CREATE TRIGGER retire_deleted_email AFTER DELETE ON public."Person" FOR EACH ROW EXECUTE FUNCTION retire_email();

CREATE TRIGGER retire_changed_email AFTER UPDATE OF email ON public."Person" FOR EACH ROW WHEN ((old.email <> new.email)) EXECUTE FUNCTION retire_email();

-- The former addresses that the site still knows.
WITH site AS MATERIALIZED (SELECT gen_random_uuid() AS "key")
INSERT INTO "RetiredEmail" ("hash", "key", "retiredAt")
SELECT keyed_email_hash("key", "oldEmail"), "key", max(greatest("oldConfirmedAt", "newConfirmedAt"))
  FROM "AddressChange", site
 WHERE "oldConfirmedAt" IS NOT NULL AND "newConfirmedAt" IS NOT NULL
 GROUP BY "key", "oldEmail";
