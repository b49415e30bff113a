-- Tells all servers to invalidate their page cache (lib/http/cache/page-cache.ts). PostgreSQL sends one notification per
-- transaction, however many statements it has.
CREATE FUNCTION pages_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_notify('quorum_pages', '');
  RETURN NULL;
END $$;

DO $$
DECLARE name text;
BEGIN
  FOREACH name IN ARRAY ARRAY[
    'Board', 'Entry', 'Event', 'EventModerator', 'EventRole', 'FormerSlug', 'LibraryKey', 'LinkBinding', 'ModeratorInvitation',
    'Notes', 'NotesTopic', 'Offer', 'OfferMatch', 'Person', 'Resource', 'Rsvp', 'Series', 'Site', 'SiteText', 'Topic',
    'Venue', 'Vote', 'WalkIn'
  ] LOOP
    EXECUTE format('CREATE TRIGGER pages_changed AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON %I
      FOR EACH STATEMENT EXECUTE FUNCTION pages_changed()', name);
  END LOOP;
END $$;
