-- AlterTable
ALTER TABLE "TextVersion" ADD COLUMN     "setAside" BOOLEAN NOT NULL DEFAULT false;

-- Until now, any later version by the same author ended an autosave. Those must not come back.
UPDATE "TextVersion" a SET "setAside" = true
 WHERE a."formId" IS NOT NULL AND EXISTS (
   SELECT 1 FROM "TextVersion" v
    WHERE v."formId" IS NULL AND v."authorId" = a."authorId" AND v."savedAt" >= a."savedAt"
      AND (v."notesId" = a."notesId" OR v."entryId" = a."entryId"));
