-- Tells all servers to read the site's language again (lib/db/site-language.ts).
CREATE FUNCTION language_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_notify('quorum_language', '');
  RETURN NULL;
END $$;
CREATE TRIGGER language_changed AFTER INSERT OR UPDATE OF "language" ON "Site" FOR EACH STATEMENT EXECUTE FUNCTION language_changed();
