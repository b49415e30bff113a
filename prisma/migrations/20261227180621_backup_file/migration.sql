-- AlterTable
ALTER TABLE "BackupState" ADD COLUMN     "file" TEXT,
ADD COLUMN     "host" TEXT;
