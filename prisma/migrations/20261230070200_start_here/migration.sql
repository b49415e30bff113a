-- AlterTable
ALTER TABLE "Entry" ADD COLUMN     "startHere" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Resource" ADD COLUMN     "startHere" BOOLEAN NOT NULL DEFAULT false;

-- For the library's first page: the marked entries, and the latest links from notes to the library.
CREATE INDEX "Resource_start_here" ON "Resource" (lower("title"), "id") WHERE "startHere";
CREATE INDEX "Entry_start_here" ON "Entry" (lower("title"), "id") WHERE "startHere";
CREATE INDEX "Mention_latest_idx" ON "Mention" ("day" DESC, "eventId", "position")
  WHERE "eventId" IS NOT NULL AND coalesce("resourceId", "entryId") IS NOT NULL;
