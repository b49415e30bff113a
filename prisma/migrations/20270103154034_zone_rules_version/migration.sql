-- CreateTable
CREATE TABLE "ZoneRules" (
    "id" INTEGER NOT NULL DEFAULT 1,
    "version" TEXT NOT NULL,

    CONSTRAINT "ZoneRules_pkey" PRIMARY KEY ("id")
);
