-- Turns text into the lexemes of the search index. lib/search/rules-words.ts does the same to queries.

-- Lower case, without accents and punctuation. It avoids the unaccent extension, which not every role may install.
CREATE FUNCTION search_fold(given text) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE SET search_path = pg_catalog AS $$
BEGIN
  RETURN trim(regexp_replace(
    replace(replace(replace(replace(replace(
      translate(lower(regexp_replace(normalize(given, NFKD), '[\u0300-\u036f]', '', 'g')), 'øłđı', 'oldi'),
      'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'c++', 'cplusplus '), 'c#', 'csharp '),
    '[\u0001-\u002f\u003a-\u0040\u005b-\u0060\u007b-\u00bf\u2000-\u206f\u3000-\u303f]+', ' ', 'g'));
END $$;

-- Extra words for names that search_fold would lose: `fsharp`, `dotnet`, `golang` and `itcaps` for F#, .NET, Go and IT, and
-- `wifi` for Wi-Fi.
CREATE FUNCTION search_names(given text) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE SET search_path = pg_catalog AS $$
DECLARE names text; word text;
BEGIN
  -- Most texts have none, and one test is quicker than five.
  IF given ~ '#|Go|IT|US|\.[Nn]' THEN
    names := concat_ws(' ',
      (SELECT string_agg(hit[1] || 'sharp', ' ') FROM regexp_matches(given, '\m([A-BD-Za-bd-z])#(?!\w)', 'g') hit),
      (SELECT string_agg(hit[1] || 'caps', ' ') FROM regexp_matches(given, '\m(IT|US)\M', 'g') hit),
      CASE WHEN given ~ '\.NET\M|(?:^|\W)\.[Nn]et\M' THEN 'dotnet' END,
      CASE WHEN given ~ '\mGo\M' THEN 'golang' END);
  END IF;
  IF given !~ '[[:alnum:]][./_-][[:alnum:]]' THEN RETURN names; END IF;
  FOREACH word IN ARRAY regexp_split_to_array(given, '[^[:alnum:]./_-]+') LOOP
    IF length(word) <= 40 AND word ~ '[[:alnum:]][./_-][[:alnum:]]' THEN names := concat_ws(' ', names, translate(word, '-./_', '')); END IF;
  END LOOP;
  RETURN names;
END $$;

-- Indexes each word twice: as written, for phrases and half-typed words, and as its English stem. In scripts without spaces,
-- also indexes each pair of adjacent characters.
CREATE FUNCTION search_words(given text, weight "char") RETURNS tsvector LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
SET search_path = pg_catalog, public AS $$
DECLARE
  unspaced CONSTANT text :=
    '[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3005\u3041-\u3096\u30a1-\u30fa\u30fc-\u30ff\u3400-\u9fff\uac00-\ud7af\U00020000-\U0003134f]+';
  composed text := normalize(coalesce(given, ''), NFKC);
  spaced text := regexp_replace(composed, unspaced, ' ', 'g');
  folded text := search_fold(concat_ws(' ', composed, nullif(spaced, composed), search_names(spaced)));
  words tsvector := to_tsvector('simple', folded) || to_tsvector('english', folded);
BEGIN
  IF spaced <> composed THEN
    words := words || (SELECT string_agg(DISTINCT quote_literal(pair) || ':1', ' ')::tsvector
      FROM regexp_matches(composed, unspaced, 'g') run,
           LATERAL (SELECT letter || lead(letter, 1, '') OVER (ORDER BY nth) AS pair
                      FROM unnest(string_to_array(run[1], NULL)) WITH ORDINALITY AS letters(letter, nth)) pairs);
  END IF;
  RETURN setweight(words, weight);
END $$;

-- Marks for initials. Three to five words in a row count, if no small word or punctuation stands between them: `initials:rpc` in a
-- title, `phrase:dlq` in the start of another text. So does each part of a title, with and without its small words: `initials:poeaa`.
CREATE FUNCTION search_initials(given text, is_title boolean) RETURNS tsvector LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
SET search_path = pg_catalog, public AS $$
DECLARE
  prefix CONSTANT text := CASE WHEN is_title THEN 'initials:' ELSE 'phrase:' END;
  -- One character for each word: a small word's is in upper case, and punctuation is a space.
  letters text COLLATE "C" := '';
  part text COLLATE "C";
  word text;
  marks text[] := '{}';
BEGIN
  -- Loops, because starting a query costs more than these few words.
  FOREACH word IN ARRAY string_to_array(search_fold(regexp_replace(left(coalesce(given, ''), 1000), '[,;:!?()]|\. | [-–—|] ', ' fullstop ', 'g')), ' ') LOOP
    letters := letters || CASE WHEN word = 'fullstop' THEN ' ' WHEN word = 's' THEN '' WHEN word = 'two' THEN '2' WHEN word = 'three' THEN '3'
      WHEN word = ANY ('{a,an,and,are,as,at,be,but,by,can,do,for,from,had,has,have,how,i,if,in,is,it,its,no,not,of,on,or,our,so,than,
        that,the,their,then,they,this,to,was,we,were,what,when,who,why,with,you,your}') THEN upper(left(word, 1)) ELSE left(word, 1) END;
  END LOOP;
  FOREACH part IN ARRAY regexp_split_to_array(letters, '[^a-z0-9]+') LOOP
    FOR size IN 3..least(5, length(part)) LOOP
      FOR start IN 1..length(part) - size + 1 LOOP marks := marks || (prefix || substr(part, start, size)); END LOOP;
    END LOOP;
  END LOOP;
  IF is_title THEN
    FOREACH part IN ARRAY string_to_array(letters, ' ') LOOP
      FOREACH word IN ARRAY ARRAY[part, ltrim(part, 'AT'), regexp_replace(part, '[A-Z]', '', 'g')] LOOP
        IF length(word) BETWEEN 3 AND 8 THEN marks := marks || (prefix || lower(word)); END IF;
      END LOOP;
    END LOOP;
  END IF;
  RETURN array_to_tsvector(marks);
END $$;

-- The text of a sanitized Markdown tree.
CREATE FUNCTION search_text(tree jsonb, glue text DEFAULT '') RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE SET search_path = pg_catalog AS $$
  SELECT trim(regexp_replace(coalesce(string_agg(found.value #>> '{}', glue ORDER BY found.nth), ''), '\s+', ' ', 'g'))
    FROM jsonb_path_query(tree, 'strict $.**?(@.type == "text").value') WITH ORDINALITY AS found(value, nth)
$$;

-- Lexemes such as `kind:paper` and `tag:raft`. Words have no colon, so text cannot imitate them.
CREATE FUNCTION search_marks(kinds text[], tags text[]) RETURNS tsvector LANGUAGE sql IMMUTABLE PARALLEL SAFE
SET search_path = pg_catalog, public AS $$
  SELECT array_to_tsvector(ARRAY(
    SELECT 'kind:' || kind FROM unnest(kinds) kind WHERE kind IS NOT NULL
    UNION SELECT 'tag:' || replace(public.search_fold(tag), ' ', '-') FROM unnest(tags) tag))
$$;

-- Marks for days: `when:2026`, `when:2026-05`, and `when:05` for May of any year. A year alone gets only the first.
CREATE FUNCTION search_when(VARIADIC days text[]) RETURNS tsvector LANGUAGE sql IMMUTABLE PARALLEL SAFE SET search_path = pg_catalog AS $$
  SELECT array_to_tsvector(ARRAY(
    SELECT 'when:' || part FROM unnest(days) day, unnest(ARRAY[left(day, 4), left(day, 7), substr(day, 6, 2)]) part WHERE part <> ''))
$$;

-- The titles and lines that a moderator has hidden on the board of an event.
CREATE FUNCTION search_hidden(event_id uuid) RETURNS text[] LANGUAGE plpgsql STABLE SET search_path = pg_catalog, public AS $$
BEGIN
  RETURN ARRAY(SELECT "title" FROM "Topic" WHERE "boardId" = event_id AND "hidden"
    UNION SELECT "text" FROM "Line" WHERE "boardId" = event_id AND "hidden");
END $$;

-- A text without the hidden parts. Short parts are removed only as whole words.
CREATE FUNCTION search_without(said text, hidden text[]) RETURNS text LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE SET search_path = pg_catalog AS $$
DECLARE part text;
BEGIN
  said := ' ' || said || ' ';
  FOREACH part IN ARRAY hidden LOOP
    part := trim(regexp_replace(part, '\s+', ' ', 'g'));
    IF length(part) < 12 THEN part := ' ' || part || ' '; END IF;
    said := replace(said, part, ' ');
  END LOOP;
  RETURN trim(said);
END $$;

-- A stable UUID for a name, for items without an id of their own.
CREATE FUNCTION search_id(name text) RETURNS uuid LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path = pg_catalog AS $$
  SELECT overlay(overlay(md5(name) PLACING '3' FROM 13) PLACING '8' FROM 17)::uuid
$$;
