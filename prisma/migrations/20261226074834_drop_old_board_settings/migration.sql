-- "admission" and "ladder" replaced these columns. No release reads or writes them.

-- AlterTable
ALTER TABLE "Board" DROP COLUMN "extensionSeconds",
DROP COLUMN "guestsAllowed",
DROP COLUMN "timeboxSeconds";

-- AlterTable
ALTER TABLE "Site" DROP COLUMN "extensionSeconds",
DROP COLUMN "guestsAllowed",
DROP COLUMN "timeboxSeconds";
