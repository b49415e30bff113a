-- The seed of a generated cover. Its remainder by 9 selects the color, and the rest comes from the event's id.
CREATE FUNCTION cover_seed(event uuid, color bigint) RETURNS integer LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS $$
  SELECT ((('x' || left(md5(event::text), 6))::bit(24)::integer + 1) * 9 + color % 9)::integer
$$;

-- Gives a new event the color whose last use is farthest away in the list of events. The color stays if the event moves.
-- Without the settings, a plan that was made for a small table would read all events for each one of an import.
CREATE FUNCTION event_cover() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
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
END $$;

CREATE TRIGGER event_cover BEFORE INSERT ON "Event"
  FOR EACH ROW WHEN (NEW."coverSeed" = 0) EXECUTE FUNCTION event_cover();
