-- The previous release uses none of these. "ImportedItem" comes first, so that no page waits while this waits for a
-- running import.
ALTER TABLE "ImportedItem" DROP COLUMN "bySets";

ALTER TABLE "Subscription" DROP COLUMN "invitedTo";

ALTER TABLE "Event" DROP COLUMN "monthKey";

ALTER TABLE "Invitation" DROP COLUMN "gotNotes";
