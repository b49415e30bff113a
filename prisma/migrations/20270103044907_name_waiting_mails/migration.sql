CREATE OR REPLACE FUNCTION public.mail_is_waiting(m "OutgoingMail")
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT m."sentAt" IS NULL AND m."failedAt" IS NULL AND m."droppedAt" IS NULL
$function$;

CREATE OR REPLACE FUNCTION public.mail_queued_at(m "OutgoingMail")
 RETURNS timestamp with time zone
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT coalesce(m."releasedAt", m."createdAt")
$function$;

CREATE OR REPLACE FUNCTION public.mail_waits_for_limit(m "OutgoingMail")
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT m."isToList" AND (m."isHeld" OR m."errorCause" IS NOT DISTINCT FROM 'quota') AND mail_is_waiting(m)
$function$;
