-- AlterTable
ALTER TABLE "Rsvp" ADD COLUMN     "statusSince" TIMESTAMPTZ(3) NOT NULL DEFAULT CURRENT_TIMESTAMP;

-- AlterTable
ALTER TABLE "Subscription" ADD COLUMN     "wasRegularOf" UUID[] DEFAULT ARRAY[]::UUID[];

CREATE OR REPLACE FUNCTION public.set_status_since()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW."statusSince" := clock_timestamp();
  RETURN NEW;
END $function$;

CREATE TRIGGER set_status_since BEFORE UPDATE OF status, mode ON public."Rsvp" FOR EACH ROW WHEN (((old.status <> new.status) OR (COALESCE(old.mode, 'in-person'::text) <> COALESCE(new.mode, 'in-person'::text)))) EXECUTE FUNCTION set_status_since();
