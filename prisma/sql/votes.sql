-- The participants' votes that count for a topic, as in `countedBallotOf` (lib/domains/board/model/topic-order.ts).
CREATE FUNCTION counted_votes(board uuid, topic uuid) RETURNS int LANGUAGE sql STABLE AS $$
  SELECT coalesce(sum(v."votes"), 0)::int
    FROM "Vote" v JOIN "Participant" p ON p."boardId" = v."boardId" AND p."id" = v."participantId"
    WHERE v."boardId" = board AND v."topicId" = topic AND (NOT p."hadCanceled" OR p."attended" OR p."attendedEarly")
$$;

-- Tells a board that leaves out votes when a canceled guest is back, whichever command brought them back.
CREATE FUNCTION guest_returned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM "Participant" WHERE "boardId" = NEW."eventId" AND "hadCanceled") THEN
    PERFORM graphile_worker.add_job('guest-returned', json_build_object('boardId', NEW."eventId"), flags := '{site}');
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER guest_returned AFTER UPDATE OF "status", "cameAt" ON "Rsvp" FOR EACH ROW
  WHEN (OLD."status" = 'cancelled' AND (NEW."status" <> 'cancelled' OR NEW."cameAt" IS NOT NULL))
  EXECUTE FUNCTION guest_returned();
