-- AlterTable
ALTER TABLE "Board" ADD COLUMN     "realThumbs" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "tableNames" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- AlterTable
ALTER TABLE "Site" ADD COLUMN     "realThumbs" BOOLEAN NOT NULL DEFAULT false;
