-- AlterTable
ALTER TABLE "ImportedItem" ADD COLUMN     "bySets" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Suggestion" ADD COLUMN     "folder" TEXT;
