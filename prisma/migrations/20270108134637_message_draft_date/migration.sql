-- AlterTable
ALTER TABLE "GuestMessage" ADD COLUMN     "draftDate" TEXT,
ADD COLUMN     "draftTime" TEXT;
