-- The stored pictures that a text uses. The high cost makes the planner use the indexes on it instead of reading the texts.
CREATE FUNCTION picture_ids(markdown text) RETURNS uuid[] LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE COST 10000 AS $$
  SELECT ARRAY(SELECT found[1]::uuid
    FROM regexp_matches(markdown, '/pictures/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})', 'g') AS found)
$$;
