-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "alwaysNamed" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Rsvp" ADD COLUMN     "unnamed" BOOLEAN NOT NULL DEFAULT false;
