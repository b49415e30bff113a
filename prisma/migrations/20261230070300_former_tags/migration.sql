-- CreateTable
CREATE TABLE "FormerTag" (
    "key" TEXT NOT NULL,
    "successorKey" TEXT,

    CONSTRAINT "FormerTag_pkey" PRIMARY KEY ("key")
);

CREATE OR REPLACE FUNCTION public.current_tag_key(wanted text)
 RETURNS text
 LANGUAGE plpgsql
 STABLE PARALLEL SAFE STRICT
 SET search_path TO 'pg_catalog', 'public'
AS $function$
DECLARE own text := tag_key(wanted);
BEGIN
  RETURN coalesce((SELECT "key" FROM "Tag" WHERE "key" = own), (SELECT "successorKey" FROM "FormerTag" WHERE "key" = own), own);
END $function$;
