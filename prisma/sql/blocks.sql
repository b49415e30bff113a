-- A block is stored with the account. Once that is deleted, it is a flag on the hash in "RetiredEmail".

-- Whether an address is blocked. Its account decides, if it has one.
CREATE FUNCTION is_blocked(address text) RETURNS boolean LANGUAGE plpgsql STABLE SET enable_seqscan = off SET jit = off AS $$
BEGIN
  RETURN coalesce(
    (SELECT "removedAt" IS NOT NULL FROM "Person" WHERE "email" = address),
    EXISTS (SELECT FROM "RetiredEmail" WHERE "blocked" AND "hash" = keyed_email_hash("key", address)));
END $$;

-- Returns whether the address's hash had a block.
CREATE FUNCTION take_block_off_hash(address text) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  UPDATE "RetiredEmail" SET "blocked" = false WHERE "blocked" AND "hash" = keyed_email_hash("key", address);
  RETURN FOUND;
END $$;

-- A new account takes over the block of its address. So a command that creates accounts refuses it like any blocked
-- account, and its rollback leaves only the hash.
CREATE FUNCTION inherit_block() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM take_block_off_hash(NEW."email");
  NEW."removedAt" := coalesce(NEW."removedAt", clock_timestamp());
  NEW."role" := 'member';
  RETURN NEW;
END $$;
CREATE TRIGGER inherit_block BEFORE INSERT ON "Person" FOR EACH ROW WHEN (is_blocked(NEW."email")) EXECUTE FUNCTION inherit_block();

-- Whatever would resume the subscription of a blocked address pauses it instead. Any other end, such as unsubscribing,
-- replaces the pause, so that unblocking restores nothing.
CREATE FUNCTION pause_if_blocked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW."pausedByBlock" := NEW."endedAt" IS NULL AND is_blocked(NEW."email");
  IF NEW."pausedByBlock" THEN NEW."endedAt" := clock_timestamp(); END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER pause_if_blocked BEFORE UPDATE OF "endedAt" ON "Subscription" FOR EACH ROW EXECUTE FUNCTION pause_if_blocked();

-- Pauses the subscription of a blocked address, or resumes that of an unblocked one.
CREATE FUNCTION apply_block_to_subscription(address text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  -- Also locks an ended subscription, which another transaction may be resuming.
  PERFORM FROM "Subscription" WHERE "email" = address FOR NO KEY UPDATE;
  UPDATE "Subscription" SET "endedAt" = NULL
   WHERE "email" = address AND CASE WHEN is_blocked(address) THEN "endedAt" IS NULL ELSE "pausedByBlock" END;
END $$;

CREATE FUNCTION block_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM apply_block_to_subscription(NEW."email");
  RETURN NULL;
END $$;
CREATE TRIGGER block_changed AFTER UPDATE OF "removedAt" ON "Person" FOR EACH ROW
  WHEN (OLD."removedAt" IS DISTINCT FROM NEW."removedAt") EXECUTE FUNCTION block_changed();
