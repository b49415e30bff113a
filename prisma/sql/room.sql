-- `Attendee.belongs` in lib/domains/board/rules/policy.ts. Any member can volunteer, so a role counts only once it is accepted.
CREATE FUNCTION belongs_to_room(event uuid, person uuid) RETURNS boolean LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM "Rsvp" WHERE "eventId" = event AND "personId" = person AND "status" = 'going')
    OR EXISTS (SELECT FROM "EventRole" WHERE "eventId" = event AND "personId" = person AND "accepted")
    OR EXISTS (SELECT FROM "Site" WHERE "access" = 'members');
END $$;
