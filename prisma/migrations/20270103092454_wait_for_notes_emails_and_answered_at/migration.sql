-- AlterTable
ALTER TABLE "Notes" ADD COLUMN     "emailsWaitUntil" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "Rsvp" ADD COLUMN     "answeredAt" TIMESTAMPTZ(3);
