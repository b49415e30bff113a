-- AlterTable
ALTER TABLE "RsvpRequest" ADD COLUMN     "unpostedTopic" TEXT;
