CREATE OR REPLACE FUNCTION public.guest_returned()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF EXISTS (SELECT FROM "Participant" WHERE "boardId" = NEW."eventId" AND "hadCanceled") THEN
    PERFORM graphile_worker.add_job('guest-returned', json_build_object('boardId', NEW."eventId"), flags := '{site}');
  END IF;
  RETURN NULL;
END $function$;

CREATE OR REPLACE FUNCTION public.webhook_tell()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  subject text;
  detail boolean := false;
BEGIN
  IF current_setting('quorum.importing', true) = 'on' THEN
    RETURN NULL;
  END IF;
  IF NOT EXISTS (SELECT 1 FROM "Webhook" w WHERE w."stoppedAt" IS NULL AND TG_ARGV[0] = ANY(w."kinds")) THEN
    RETURN NULL;
  END IF;
  subject := to_jsonb(NEW) ->> TG_ARGV[1];
  IF TG_OP = 'UPDATE' THEN
    detail := OLD."status" = NEW."status";
  END IF;
  PERFORM graphile_worker.add_job('tell-webhooks', json_build_object(
    'kind', TG_ARGV[0], 'subjectId', subject, 'status', NEW."status", 'detail', detail,
    'skipsChats', TG_ARGV[0] = 'event.published',
    'at', to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
    'messageId', 'msg_' || md5(random()::text || clock_timestamp()::text || subject)),
    job_key := concat_ws(':', 'tell', TG_ARGV[0], subject, txid_current()), flags := '{site}',
    job_key_mode := CASE WHEN detail THEN 'unsafe_dedupe' ELSE 'replace' END);
  RETURN NULL;
END $function$;

-- Gives waiting emails and webhook messages their lanes, as lib/jobs/lanes.ts does. A new database has no queue.
DO $$ BEGIN
  IF to_regclass('graphile_worker._private_jobs') IS NOT NULL THEN
    UPDATE graphile_worker._private_jobs
       SET flags = CASE WHEN priority > 0 THEN '{"mail": true, "bulk": true}'::jsonb ELSE '{"mail": true}' END
     WHERE key LIKE 'mail:%';
    UPDATE graphile_worker._private_jobs j SET flags = jsonb_build_object('webhooks', true, 'webhook:' || d."webhookId", true)
      FROM "WebhookDelivery" d WHERE j.key = 'webhook:' || d."id";
  END IF;
END $$;
