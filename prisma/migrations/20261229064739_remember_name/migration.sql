-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "alwaysNamed" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Rsvp" ADD COLUMN     "refusedName" BOOLEAN NOT NULL DEFAULT false;
