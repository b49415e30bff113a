-- AlterTable
ALTER TABLE "BoardAct" ADD COLUMN     "others" UUID[] DEFAULT ARRAY[]::UUID[];

-- AlterTable
ALTER TABLE "Participant" ADD COLUMN     "turnedDown" BOOLEAN NOT NULL DEFAULT false;
