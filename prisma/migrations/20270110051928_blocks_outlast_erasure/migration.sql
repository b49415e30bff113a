-- AlterTable
ALTER TABLE "RetiredEmail" ADD COLUMN     "blocked" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Subscription" ADD COLUMN     "pausedByBlock" BOOLEAN NOT NULL DEFAULT false;

-- CreateIndex
CREATE INDEX "RetiredEmail_blocked_idx" ON "RetiredEmail"("blocked");

CREATE OR REPLACE FUNCTION public.is_blocked(address text)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
BEGIN
  RETURN coalesce(
    (SELECT "removedAt" IS NOT NULL FROM "Person" WHERE "email" = address),
    EXISTS (SELECT FROM "RetiredEmail" WHERE "blocked" AND "hash" = keyed_email_hash("key", address)));
END $function$;

CREATE OR REPLACE FUNCTION public.take_block_off_hash(address text)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE "RetiredEmail" SET "blocked" = false WHERE "blocked" AND "hash" = keyed_email_hash("key", address);
  RETURN FOUND;
END $function$;

CREATE OR REPLACE FUNCTION public.inherit_block()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM take_block_off_hash(NEW."email");
  NEW."removedAt" := coalesce(NEW."removedAt", clock_timestamp());
  NEW."role" := 'member';
  RETURN NEW;
END $function$;

CREATE OR REPLACE FUNCTION public.pause_if_blocked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW."pausedByBlock" := NEW."endedAt" IS NULL AND is_blocked(NEW."email");
  IF NEW."pausedByBlock" THEN NEW."endedAt" := clock_timestamp(); END IF;
  RETURN NEW;
END $function$;

CREATE OR REPLACE FUNCTION public.apply_block_to_subscription(address text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  -- Also locks an ended subscription, which another transaction may be resuming.
  PERFORM FROM "Subscription" WHERE "email" = address FOR NO KEY UPDATE;
  UPDATE "Subscription" SET "endedAt" = NULL
   WHERE "email" = address AND CASE WHEN is_blocked(address) THEN "endedAt" IS NULL ELSE "pausedByBlock" END;
END $function$;

CREATE OR REPLACE FUNCTION public.block_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM apply_block_to_subscription(NEW."email");
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.retire_email()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  site_key uuid := coalesce((SELECT "key" FROM "RetiredEmail" LIMIT 1), gen_random_uuid());
BEGIN
  INSERT INTO "RetiredEmail" ("hash", "key", "retiredAt", "blocked")
    VALUES (keyed_email_hash(site_key, OLD."email"), site_key, clock_timestamp(), OLD."removedAt" IS NOT NULL)
    ON CONFLICT ("hash") DO UPDATE SET "retiredAt" = EXCLUDED."retiredAt", "blocked" = EXCLUDED."blocked";
  RETURN NULL;
END $function$;

CREATE TRIGGER inherit_block BEFORE INSERT ON public."Person" FOR EACH ROW WHEN (is_blocked(new.email)) EXECUTE FUNCTION inherit_block();

CREATE TRIGGER pause_if_blocked BEFORE UPDATE OF "endedAt" ON public."Subscription" FOR EACH ROW EXECUTE FUNCTION pause_if_blocked();

CREATE TRIGGER block_changed AFTER UPDATE OF "removedAt" ON public."Person" FOR EACH ROW WHEN ((old."removedAt" IS DISTINCT FROM new."removedAt")) EXECUTE FUNCTION block_changed();
