CREATE OR REPLACE FUNCTION public.copy_invited_to()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO "Invitation" ("eventId", "email", "announced")
  SELECT e."id", NEW."email", true FROM "Event" e WHERE e."id" = ANY(NEW."invitedTo") AND e."id" <> ALL(OLD."invitedTo")
  ON CONFLICT ("eventId", "email") DO UPDATE SET "announced" = true WHERE NOT "Invitation"."announced";
  RETURN NULL;
END $function$;

CREATE TRIGGER copy_invited_to AFTER UPDATE OF "invitedTo" ON public."Subscription" FOR EACH ROW EXECUTE FUNCTION copy_invited_to();
