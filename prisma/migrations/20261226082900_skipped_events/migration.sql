-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "skippedFrom" "EventStatus";

-- A cover without a description was saved with the title of that moment, which went stale in a series or a copy.
WITH covers AS (
  SELECT "coverId", "title" FROM "Event" UNION SELECT "coverId", "title" FROM "Series"
), events AS (
  UPDATE "Event" SET "coverAlt" = '' WHERE ("coverId", "coverAlt") IN (SELECT * FROM covers)
)
UPDATE "Series" SET "coverAlt" = '' WHERE ("coverId", "coverAlt") IN (SELECT * FROM covers);
