-- AlterTable
ALTER TABLE "TextVersion" ADD COLUMN     "fromBoard" BOOLEAN NOT NULL DEFAULT false;

-- A board's drafts have no author. Neither have imports and the saves of deleted people, so the text tells them apart: a draft starts
-- with one of its own headings or with a topic's time, and ends with a line break, which a save trims.
UPDATE "TextVersion" v SET "fromBoard" = true FROM "Notes" n JOIN "Board" b ON b."id" = n."eventId"
 WHERE v."notesId" = n."eventId" AND v."formId" IS NULL AND v."authorId" IS NULL
   AND (n."fromBoard" OR v."revision" = 0
     OR v."markdown" ~ '^## (Not reached\n|Takeaways\n|[^\n]*\n\n\*[^\n]*minute[^\n]*\*\n)' AND v."markdown" ~ '\n$');

-- Drafts that no one has saved may still have topics and names that were hidden on their board.
DO $$ BEGIN
  IF to_regnamespace('graphile_worker') IS NOT NULL THEN
    PERFORM graphile_worker.add_job('board-changed', json_build_object('boardId', "eventId"), job_key := 'board-changed:' || "eventId")
       FROM "Notes" WHERE "fromBoard" AND "markdown" <> '';
  END IF;
END $$;
