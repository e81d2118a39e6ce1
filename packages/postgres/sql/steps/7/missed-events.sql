-- The last event that trims have taken from a plain cursor; see missed-events.sql. Such a cursor's `count` is 0.
alter table goethe.losses
  add column missed_to bigint,
  -- The cursor's `moves` and the hash of its query at that trim.
  add column missed_moves bigint,
  add column missed_query text;
