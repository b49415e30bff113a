-- AlterTable
ALTER TABLE "Participant" ADD COLUMN     "hadCanceled" BOOLEAN NOT NULL DEFAULT false;

CREATE OR REPLACE FUNCTION public.counted_votes(board uuid, topic uuid)
 RETURNS integer
 LANGUAGE sql
 STABLE
AS $function$
  SELECT coalesce(sum(v."votes"), 0)::int
    FROM "Vote" v JOIN "Participant" p ON p."boardId" = v."boardId" AND p."id" = v."participantId"
    WHERE v."boardId" = board AND v."topicId" = topic AND (NOT p."hadCanceled" OR p."attended" OR p."attendedEarly")
$function$;

CREATE OR REPLACE FUNCTION public.guest_returned()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF EXISTS (SELECT FROM "Participant" WHERE "boardId" = NEW."eventId" AND "hadCanceled") THEN
    PERFORM graphile_worker.add_job('guest-returned', json_build_object('boardId', NEW."eventId"));
  END IF;
  RETURN NULL;
END $function$;

CREATE TRIGGER guest_returned AFTER UPDATE OF status, "cameAt" ON public."Rsvp" FOR EACH ROW WHEN (((old.status = 'cancelled'::"RsvpStatus") AND ((new.status <> 'cancelled'::"RsvpStatus") OR (new."cameAt" IS NOT NULL)))) EXECUTE FUNCTION guest_returned();
