-- The last event that was held before this one, in the same series if possible. Null if there is none.
-- With `with_content`, it skips those with neither a discussed topic nor published notes, such as a social.
CREATE FUNCTION previous_event_id(event uuid, with_content boolean DEFAULT false) RETURNS uuid LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (
    SELECT l."id" FROM "Event" here JOIN "Event" l ON l."startsAt" < here."startsAt"
     WHERE here."id" = event AND event_is_published(l) AND l."overAt" <= clock_timestamp()
       AND NOT EXISTS (SELECT FROM series_apart_from(event) apart WHERE apart = l."seriesId")
       AND (NOT with_content OR event_has_published_notes(l."id")
         OR EXISTS (SELECT FROM "Topic" t WHERE t."boardId" = l."id" AND t."status" IN ('discussing', 'discussed')))
     ORDER BY (l."seriesId" = here."seriesId") IS TRUE DESC, l."startsAt" DESC, l."id" LIMIT 1);
END $$;
