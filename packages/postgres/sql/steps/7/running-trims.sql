-- The trims that have taken a step, but not their last one; see trimmed-jobs.sql.
create table goethe.running_trims (
  topic text collate "C",
  -- The { throughId } of the trim.
  through_id bigint,
  stepped_at timestamptz not null default clock_timestamp(),
  primary key (topic, through_id)
);
