-- AlterTable
ALTER TABLE "Notes" ADD COLUMN     "sharedAt" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "NotesRequest" ADD COLUMN     "byOrganizer" BOOLEAN NOT NULL DEFAULT false;

CREATE OR REPLACE FUNCTION public.end_notes_sharing()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW."sharedAt" := NULL;
  RETURN NEW;
END $function$;

CREATE OR REPLACE FUNCTION public.drop_added_subscribers()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM "NotesRequest" q
   WHERE q."eventId" = NEW."eventId" AND q."byOrganizer" AND (q."sentAt" IS NULL OR q."id"::text IN (
     SELECT m."payload"->>'requestId' FROM "OutgoingMail" m WHERE m."kind" = 'notes-to-subscriber' AND mail_is_waiting(m)));
  RETURN NULL;
END $function$;

CREATE TRIGGER end_notes_sharing BEFORE UPDATE ON public."Notes" FOR EACH ROW WHEN (((new."sharedAt" IS NOT NULL) AND ((new.status = 'published'::"NotesStatus") OR new."fromBoard"))) EXECUTE FUNCTION end_notes_sharing();

CREATE TRIGGER drop_added_subscribers AFTER UPDATE ON public."Notes" FOR EACH ROW WHEN ((((old.status = 'published'::"NotesStatus") OR (old."sharedAt" IS NOT NULL)) AND (new.status = 'draft'::"NotesStatus") AND (new."sharedAt" IS NULL))) EXECUTE FUNCTION drop_added_subscribers();
