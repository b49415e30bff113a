-- The ids of a board's topics and lines, also of hidden and removed ones, which can come back.
CREATE FUNCTION board_item_ids(board uuid) RETURNS uuid[] LANGUAGE sql STABLE AS $$
  SELECT ARRAY(SELECT "id" FROM "Topic" WHERE "boardId" = board UNION SELECT "id" FROM "Line" WHERE "boardId" = board)
$$;

-- Without a list, an editor may have cut any item, unless the event hasn't begun.
CREATE FUNCTION notes_taken_ids(notes "Notes") RETURNS uuid[] LANGUAGE sql AS $$
  SELECT coalesce(
    notes."takenIds",
    (SELECT board_item_ids("id") FROM "Event" WHERE "id" = notes."eventId" AND "startsAt" <= clock_timestamp()),
    '{}')
$$;
