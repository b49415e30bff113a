-- AlterTable
ALTER TABLE "Participant" ADD COLUMN     "attendedEarly" BOOLEAN NOT NULL DEFAULT false;

-- Until now, everyone who acted after Start voting had taken part, even days ahead. For a meeting that has not opened yet,
-- they keep only the notes of a discussion that was already run.
UPDATE "Participant" p SET "attended" = false, "attendedEarly" = b."phase" IN ('discussing', 'closed')
    OR EXISTS (SELECT FROM "Topic" t WHERE t."boardId" = b."id" AND t."discussedOrder" IS NOT NULL)
  FROM "Board" b JOIN "Event" e ON e."id" = b."id"
 WHERE p."boardId" = b."id" AND p."attended" AND e."startTime" IS NOT NULL AND e."startsAt" > now() + interval '15 minutes'
   AND NOT EXISTS (SELECT FROM "Notes" n WHERE n."eventId" = e."id" AND n."status" = 'published');
