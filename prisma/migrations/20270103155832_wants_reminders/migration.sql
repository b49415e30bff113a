-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "wantsReminders" BOOLEAN NOT NULL DEFAULT true;
