-- AlterTable
ALTER TABLE "Notes" ADD COLUMN     "withdrawnHashes" TEXT[] DEFAULT ARRAY[]::TEXT[];
