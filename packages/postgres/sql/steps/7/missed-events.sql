-- The last event that trims have taken from a plain cursor; see missed-events.sql. Such a cursor's
-- `count` is 0.
alter table goethe.losses
  add column missed_to bigint,
  -- Since when such an event is after the position, in UNIX nanoseconds.
  add column missed_since bigint,
  -- The cursor's `moves` at that trim, and whether it had a query.
  add column missed_moves bigint,
  add column missed_by_query boolean;
