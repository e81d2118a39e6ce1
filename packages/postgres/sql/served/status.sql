-- What a server reports about its log.

-- The numbers in a server's status that any process can change.
create function goethe.describe_progress(request jsonb) returns jsonb language plpgsql stable as $$
begin
  return jsonb_build_object(
    'lastId', goethe.last_mark()::text,
    -- An id is a time in nanoseconds, so the last one tells how far the clock has gone back.
    'clockBehindMs', greatest((goethe.last_mark() - goethe.now(request)) / 1000000, 0),
    'pendingErasures', (select count(*) from goethe.erasures),
    'scheduledOverdueMs', greatest(-goethe.due_in_ms(request), 0));
end $$;
