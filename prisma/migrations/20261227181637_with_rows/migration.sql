-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "with" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "withOfferIds" UUID[] DEFAULT ARRAY[]::UUID[];

-- AlterTable
ALTER TABLE "Series" ADD COLUMN     "with" JSONB NOT NULL DEFAULT '[]';

CREATE INDEX "Event_with_pictures_idx" ON "Event" USING gin (picture_ids("with"::text)) WITH (fastupdate = off);
