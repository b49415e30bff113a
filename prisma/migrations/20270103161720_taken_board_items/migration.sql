-- AlterTable
ALTER TABLE "Notes" ADD COLUMN     "takenIds" UUID[];

CREATE OR REPLACE FUNCTION public.board_item_ids(board uuid)
 RETURNS uuid[]
 LANGUAGE sql
 STABLE
AS $function$
  SELECT ARRAY(SELECT "id" FROM "Topic" WHERE "boardId" = board UNION SELECT "id" FROM "Line" WHERE "boardId" = board)
$function$;

CREATE OR REPLACE FUNCTION public.notes_taken_ids(notes "Notes")
 RETURNS uuid[]
 LANGUAGE sql
AS $function$
  SELECT coalesce(
    notes."takenIds",
    (SELECT board_item_ids("id") FROM "Event" WHERE "id" = notes."eventId" AND "startsAt" <= clock_timestamp()),
    '{}')
$function$;

UPDATE "Notes" n SET "takenIds" = notes_taken_ids(n);
