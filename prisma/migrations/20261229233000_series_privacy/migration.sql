-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "seriesPrivacy" JSONB;

-- AlterTable
ALTER TABLE "Series" ADD COLUMN     "admission" "Admission" NOT NULL DEFAULT 'guests',
ADD COLUMN     "chathamHouse" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "notesHidden" BOOLEAN NOT NULL DEFAULT false;

-- A series gets what its next new date would have got: the strictest settings of its furthest date, the skipped and canceled
-- dates after that, its last meeting, and the site. Neither "code" nor "members" is stricter, so the first in that order wins.
WITH sources AS (
  SELECT s."id", 1 AS turn, e."id" AS "eventId"
    FROM "Series" s JOIN "Event" e ON e."seriesId" = s."id"
   WHERE e."startsAt" >= coalesce((SELECT max("startsAt") FROM "Event"
           WHERE "seriesId" = s."id" AND "status" <> 'cancelled' AND "skippedFrom" IS NULL), '-infinity')
  UNION ALL
  SELECT s."id", 2, (SELECT "id" FROM "Event" WHERE "seriesId" = s."id" AND "status" = 'published' AND "startsAt" <= now()
           ORDER BY "startsAt" DESC LIMIT 1)
    FROM "Series" s
  UNION ALL
  SELECT "id", 3, NULL FROM "Series"
), settings AS (
  SELECT sources."id", turn, e."startsAt",
         coalesce(e."chathamHouse", site."chathamHouse", false) AS "chathamHouse",
         coalesce(e."notesHidden", site."notesHidden", false) AS "notesHidden",
         coalesce(b."admission", site."admission", 'guests') AS "admission"
    FROM sources LEFT JOIN "Event" e ON e."id" = "eventId" LEFT JOIN "Board" b ON b."id" = "eventId" LEFT JOIN "Site" site ON true
)
UPDATE "Series" s SET ("chathamHouse", "notesHidden", "admission") = (
  SELECT bool_or("chathamHouse"), bool_or("notesHidden"),
         (array_agg("admission" ORDER BY "admission" <> 'rsvps', "admission" = 'guests', turn, "startsAt"))[1]
    FROM settings WHERE settings."id" = s."id");
