-- AlterTable
ALTER TABLE "Round" ADD COLUMN     "countedIds" UUID[] DEFAULT ARRAY[]::UUID[];
