-- CreateEnum
CREATE TYPE "SiteAccess" AS ENUM ('public', 'members');

-- AlterTable
ALTER TABLE "Site" ADD COLUMN     "access" "SiteAccess" NOT NULL DEFAULT 'public',
ADD COLUMN     "memberDomains" TEXT[] DEFAULT ARRAY[]::TEXT[];

CREATE OR REPLACE FUNCTION public.access_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM pg_notify('quorum_access', '');
  RETURN NULL;
END $function$;

CREATE TRIGGER access_changed AFTER INSERT OR DELETE OR UPDATE OF access OR TRUNCATE ON public."Site" FOR EACH STATEMENT EXECUTE FUNCTION access_changed();
