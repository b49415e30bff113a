-- Whether an email to the list waits for a daily limit, ours or the provider's. That can take days.
CREATE FUNCTION mail_waits_for_limit(m "OutgoingMail") RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT m."isToList" AND (m."isHeld" OR m."errorCause" IS NOT DISTINCT FROM 'quota')
     AND m."sentAt" IS NULL AND m."failedAt" IS NULL AND m."droppedAt" IS NULL
$$;
