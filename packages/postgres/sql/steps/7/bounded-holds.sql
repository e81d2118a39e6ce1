-- The default hold of consumers and projections; see bounded-holds.sql. It is never set together
-- with `hold`.
alter table goethe.cursors add column bounded_hold boolean not null default false;
