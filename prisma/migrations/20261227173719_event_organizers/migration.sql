-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "inviteHeld" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "inviteNoticeAt" TIMESTAMPTZ(3);

-- CreateTable
CREATE TABLE "Owner" (
    "id" UUID NOT NULL,
    "eventId" UUID,
    "seriesId" UUID,
    "personId" UUID NOT NULL,

    CONSTRAINT "Owner_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "OrganizerInvite" (
    "eventId" UUID NOT NULL,
    "personId" UUID NOT NULL,
    "sequence" INTEGER NOT NULL,
    "eventSequence" INTEGER,
    "uid" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "OrganizerInvite_pkey" PRIMARY KEY ("personId","eventId")
);

-- CreateIndex
CREATE UNIQUE INDEX "Owner_eventId_key" ON "Owner"("eventId");

-- CreateIndex
CREATE UNIQUE INDEX "Owner_seriesId_key" ON "Owner"("seriesId");

-- CreateIndex
CREATE INDEX "Owner_personId_idx" ON "Owner"("personId");

-- AddForeignKey
ALTER TABLE "Owner" ADD CONSTRAINT "Owner_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Owner" ADD CONSTRAINT "Owner_seriesId_fkey" FOREIGN KEY ("seriesId") REFERENCES "Series"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Owner" ADD CONSTRAINT "Owner_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "OrganizerInvite" ADD CONSTRAINT "OrganizerInvite_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

ALTER TABLE "Owner" ADD CONSTRAINT "Owner_event_or_series" CHECK (num_nonnulls("eventId", "seriesId") = 1);

-- The audit log says who published the upcoming events, and who created each series.
INSERT INTO "Owner" ("id", "eventId", "seriesId", "personId")
SELECT DISTINCT ON (a."subjectId") a."id", e."id", s."id", p."id"
  FROM "AuditEntry" a JOIN "Person" p ON p."id" = a."actorId"
  LEFT JOIN "Event" e ON a."act" = 'event-published' AND e."id"::text = a."subjectId" AND e."overAt" > now()
  LEFT JOIN "Series" s ON a."act" = 'series-created' AND s."id"::text = a."subjectId"
 WHERE e."id" IS NOT NULL OR s."id" IS NOT NULL
 ORDER BY a."subjectId", a."at" DESC;
