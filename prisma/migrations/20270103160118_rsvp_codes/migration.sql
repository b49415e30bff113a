-- AlterTable
ALTER TABLE "RsvpRequest" ADD COLUMN     "browser" TEXT,
ADD COLUMN     "wrongCodes" INTEGER NOT NULL DEFAULT 0;
