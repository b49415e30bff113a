-- `readsPrivateNotes` in lib/domains/board/rules/policy.ts, for queries about many people. A test compares the two.
CREATE FUNCTION reads_private_notes(event uuid, person uuid) RETURNS boolean LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM "Event" e
      LEFT JOIN "Rsvp" r ON r."eventId" = e."id" AND r."personId" = person
      LEFT JOIN "Participant" a ON a."boardId" = e."id" AND a."personId" = person
     WHERE e."id" = event AND a."removedAt" IS NULL AND (e."checkInsRead" AND r."cameAt" IS NOT NULL
        OR (a."attended" OR a."attendedEarly") AND (a."letIn" OR belongs_to_room(event, person))));
END $$;

-- Whether a thank-you may bring this guest notes that are only shared by link. Anyone can RSVP and look at the board.
CREATE FUNCTION may_get_shared_notes(rsvp "Rsvp") RETURNS boolean LANGUAGE sql STABLE PARALLEL SAFE AS $$
  SELECT rsvp."status" = 'going' OR reads_private_notes(rsvp."eventId", rsvp."personId")
$$;
