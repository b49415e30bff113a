-- "Board" comes last, so that no board waits while this waits for a running import.

-- 0.15.0 takes a row with false for an import of 0.4.0, and later releases no longer set the column.
ALTER TABLE "ImportedItem" ALTER COLUMN "bySets" SET DEFAULT true;

DROP TRIGGER copy_invited_to ON "Subscription";

DROP FUNCTION copy_invited_to();

-- "Invitation" has all of this, and nothing keeps the copy up to date any more.
UPDATE "Subscription" SET "invitedTo" = '{}' WHERE "invitedTo" <> '{}';

DROP FUNCTION name_keys(jsonb);

ALTER TABLE "Board" DROP COLUMN "chathamHouse",
DROP COLUMN "notesHidden";
