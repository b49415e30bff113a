-- AlterTable
ALTER TABLE "Participant" ADD COLUMN     "votesMoved" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "RsvpRequest" ADD COLUMN     "guestId" UUID;
