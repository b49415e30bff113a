-- AlterTable
ALTER TABLE "Session" ADD COLUMN     "bySignIn" BOOLEAN NOT NULL DEFAULT false;
