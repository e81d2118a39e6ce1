-- ANALYZE copies sample values into `pg_statistic`, where they would outlast their erasure. These
-- columns have the content of events, or may quote it. No plan depends on their statistics.
alter table goethe.stored_events
  alter payload set statistics 0, alter metadata set statistics 0, alter tags set statistics 0;

alter table goethe.tags alter tag set statistics 0;

alter table goethe.waiting
  alter payload set statistics 0, alter metadata set statistics 0, alter tags set statistics 0,
  alter unless set statistics 0, alter search set statistics 0;

alter table goethe.deliveries alter error set statistics 0;

alter table goethe.erasures alter options set statistics 0;

alter table goethe.projections alter message set statistics 0;

perform goethe.forget_samples();
