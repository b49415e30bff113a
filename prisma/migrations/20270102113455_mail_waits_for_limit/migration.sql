CREATE OR REPLACE FUNCTION public.mail_waits_for_limit(m "OutgoingMail")
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT m."isToList" AND (m."isHeld" OR m."errorCause" IS NOT DISTINCT FROM 'quota')
     AND m."sentAt" IS NULL AND m."failedAt" IS NULL AND m."droppedAt" IS NULL
$function$;
