-- AlterTable
ALTER TABLE "Participant" ADD COLUMN     "hasBoardName" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "writtenIn" JSONB NOT NULL DEFAULT '{}';

CREATE OR REPLACE FUNCTION public.seat_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM pg_notify('quorum_person', OLD."personId"::text)
     FROM "Participant" WHERE "boardId" = OLD."eventId" AND "personId" = OLD."personId";
  RETURN NULL;
END $function$;

CREATE TRIGGER seat_changed AFTER DELETE OR UPDATE OF status, generation, "cameAt" ON public."Rsvp" FOR EACH ROW EXECUTE FUNCTION seat_changed();
