-- AlterTable
ALTER TABLE "Suggestion" ALTER COLUMN "personId" DROP NOT NULL;
