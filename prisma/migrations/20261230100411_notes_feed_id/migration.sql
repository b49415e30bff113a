-- AlterTable
ALTER TABLE "Notes" ADD COLUMN     "feedId" UUID;
