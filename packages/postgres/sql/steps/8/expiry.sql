-- The daily redaction of expired events; see expiry.sql in the folder `removal`.

-- When a process last came through all topics, in UNIX nanoseconds.
alter table goethe.retention_clock add column expired_at bigint;

-- Core's `ExpiryProgress`, with its ids as text.
alter table goethe.topics add column expiry jsonb;
