-- CreateTable
CREATE TABLE "Invitation" (
    "eventId" UUID NOT NULL,
    "email" TEXT NOT NULL,
    "announced" BOOLEAN NOT NULL DEFAULT false,
    "declinedAt" TIMESTAMPTZ(3),
    "gotNotes" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "Invitation_pkey" PRIMARY KEY ("eventId","email")
);

-- CreateIndex
CREATE INDEX "Invitation_email_idx" ON "Invitation"("email");

-- AddForeignKey
ALTER TABLE "Invitation" ADD CONSTRAINT "Invitation_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

INSERT INTO "Invitation" ("eventId", "email", "announced")
SELECT DISTINCT e."id", s."email", true FROM "Subscription" s, unnest(s."invitedTo") invited("id") JOIN "Event" e USING ("id");

-- A message to subscribers has the same button. It went to everyone who had subscribed by then.
INSERT INTO "Invitation" ("eventId", "email")
SELECT DISTINCT e."id", s."email"
  FROM "GuestMessage" g JOIN "Event" e ON e."id" = g."eventId"
  JOIN "Subscription" s ON s."endedAt" IS NULL AND s."confirmedAt" <= coalesce(g."finishedAt", 'infinity')
 WHERE 'subscribers' = ANY(g."audience") AND g."mailed" > 0 AND e."overAt" > now()
ON CONFLICT DO NOTHING;
