-- AlterTable
ALTER TABLE "Event" ADD COLUMN     "coverSeed" INTEGER NOT NULL DEFAULT 0;

CREATE OR REPLACE FUNCTION public.cover_seed(event uuid, color bigint)
 RETURNS integer
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE STRICT
AS $function$
  SELECT ((('x' || left(md5(event::text), 6))::bit(24)::integer + 1) * 9 + color % 9)::integer
$function$;

CREATE OR REPLACE FUNCTION public.event_cover()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  SELECT cover_seed(NEW."id", color) INTO NEW."coverSeed"
    FROM generate_series(0, 8) AS color
    LEFT JOIN (
      (SELECT e."coverSeed", row_number() OVER (ORDER BY e."startsAt" DESC) AS distance FROM "Event" e
        WHERE e."startsAt" <= NEW."startsAt" ORDER BY e."startsAt" DESC LIMIT 8)
      UNION ALL
      (SELECT e."coverSeed", row_number() OVER (ORDER BY e."startsAt") FROM "Event" e
        WHERE e."startsAt" > NEW."startsAt" ORDER BY e."startsAt" LIMIT 8)
    ) near ON near."coverSeed" % 9 = color
    GROUP BY color ORDER BY min(near.distance) DESC NULLS FIRST, color LIMIT 1;
  RETURN NEW;
END $function$;

CREATE TRIGGER event_cover BEFORE INSERT ON public."Event" FOR EACH ROW WHEN ((new."coverSeed" = 0)) EXECUTE FUNCTION event_cover();

UPDATE "Event" e SET "coverSeed" = cover_seed(e."id", listed.place - 1)
  FROM (SELECT "id", row_number() OVER (ORDER BY "startsAt" DESC, "id") AS place FROM "Event") listed
  WHERE listed."id" = e."id";
