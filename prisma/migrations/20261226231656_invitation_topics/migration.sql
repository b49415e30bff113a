-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "inviteTopics" TEXT NOT NULL DEFAULT '';
