-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "skippedForBreak" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Series" ADD COLUMN     "breakSince" TIMESTAMPTZ(3),
ADD COLUMN     "quietSince" TIMESTAMPTZ(3);
