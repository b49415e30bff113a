-- AlterTable
ALTER TABLE "RsvpRequest" ADD COLUMN     "openTopic" TEXT;
