-- An id before the words means that the notes have yet to follow the board. 0.16.0 kept it for as long as they were quoted.
UPDATE "Notes" SET "takenBack" = ARRAY(SELECT regexp_replace(entry, '^[0-9a-f-]{36}\n', '') FROM unnest("takenBack") entry)
 WHERE "takenBack" <> '{}';
