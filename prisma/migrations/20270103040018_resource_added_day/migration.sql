-- AlterTable
ALTER TABLE "Resource" ADD COLUMN     "addedDay" TEXT;

DROP INDEX "Resource_reading";
CREATE INDEX "Resource_reading" ON "Resource" (greatest("lastMentionDay", "addedDay", '') DESC, ("line" = ''), ("url" IS NULL), lower("title"), "id");
