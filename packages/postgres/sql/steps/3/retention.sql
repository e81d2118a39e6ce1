-- Retentions before a topic's first event, and the events that consumers have lost to trims.

-- A topic copies its retention from here when it gets its first event. Appends only insert, so the row stays until the
-- topic gets another retention or is deleted.
create table goethe.early_retentions (
  topic text collate "C" primary key,
  retention jsonb not null
);

-- See losses.sql.
create table goethe.losses (
  cursor bigint primary key,
  count bigint not null,
  -- The time of the last loss, in UNIX nanoseconds.
  at bigint not null
);

-- The count of which a worker has last heard, and the name of that call. `save_cursor` stores neither.
alter table goethe.cursors add column reported_losses bigint not null default 0, add column reported_in text;
