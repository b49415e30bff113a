-- Tells all servers to read again whether the site is for members only (lib/auth/site-access.ts).
CREATE FUNCTION access_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_notify('quorum_access', '');
  RETURN NULL;
END $$;
CREATE TRIGGER access_changed AFTER INSERT OR UPDATE OF "access" OR DELETE OR TRUNCATE ON "Site"
  FOR EACH STATEMENT EXECUTE FUNCTION access_changed();
