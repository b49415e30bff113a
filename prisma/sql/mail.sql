-- Whether an email is still to be sent: it is held, queued, or waits for a retry.
CREATE FUNCTION mail_is_waiting(m "OutgoingMail") RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT m."sentAt" IS NULL AND m."failedAt" IS NULL AND m."droppedAt" IS NULL
$$;

-- When an email got its job. The time for which the daily limit held it doesn't count.
CREATE FUNCTION mail_queued_at(m "OutgoingMail") RETURNS timestamptz LANGUAGE sql IMMUTABLE AS $$
  SELECT coalesce(m."releasedAt", m."createdAt")
$$;

-- Whether an email to the list waits for a daily limit, ours or the provider's. That can take days.
CREATE FUNCTION mail_waits_for_limit(m "OutgoingMail") RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT m."isToList" AND (m."isHeld" OR m."errorCause" IS NOT DISTINCT FROM 'quota') AND mail_is_waiting(m)
$$;
