DROP TRIGGER seat_changed ON "Rsvp";

CREATE OR REPLACE FUNCTION public.belongs_to_room(event uuid, person uuid)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE PARALLEL SAFE
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM "Rsvp" WHERE "eventId" = event AND "personId" = person AND "status" = 'going')
    OR EXISTS (SELECT FROM "EventRole" WHERE "eventId" = event AND "personId" = person AND "accepted")
    OR EXISTS (SELECT FROM "Site" WHERE "access" = 'members');
END $function$;

CREATE OR REPLACE FUNCTION public.seat_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM pg_notify('quorum_person', "personId"::text) FROM "Participant"
    WHERE "boardId" = coalesce(OLD."eventId", NEW."eventId") AND "personId" = coalesce(OLD."personId", NEW."personId");
  RETURN NULL;
END $function$;

CREATE TRIGGER seat_changed AFTER INSERT OR DELETE OR UPDATE OF status, generation, "cameAt" ON public."Rsvp" FOR EACH ROW EXECUTE FUNCTION seat_changed();

CREATE TRIGGER seat_changed AFTER INSERT OR DELETE OR UPDATE OF accepted ON public."EventRole" FOR EACH ROW EXECUTE FUNCTION seat_changed();

ALTER TABLE "Participant" ADD COLUMN     "belonged" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "letIn" BOOLEAN NOT NULL DEFAULT false;

-- Meetings that have ended keep their readers, and so does a site for members only.
UPDATE "Participant" a SET "letIn" = true FROM "Event" e JOIN "Board" b ON b."id" = e."id"
 WHERE e."id" = a."boardId" AND (a."attended" OR a."attendedEarly")
   AND (e."overAt" <= now() OR b."stage" = 'closed' OR event_has_published_notes(e."id")
     OR EXISTS (SELECT FROM "Site" WHERE "access" = 'members'));

-- At a meeting that is running, those who go on reading must not be listed as waiting.
UPDATE "Participant" a SET "belonged" = true FROM "Person" p
 WHERE p."id" = a."personId" AND (a."attended" OR a."attendedEarly") AND NOT a."letIn"
   AND (p."role" = 'organizer' OR belongs_to_room(a."boardId", p."id")
     OR EXISTS (SELECT FROM "EventModerator" m WHERE m."eventId" = a."boardId" AND m."personId" = p."id")
     OR EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = a."boardId" AND r."personId" = p."id" AND r."cameAt" IS NOT NULL));
