-- AlterTable
ALTER TABLE "AddressChange" ADD COLUMN     "oldIsGone" BOOLEAN NOT NULL DEFAULT false;
