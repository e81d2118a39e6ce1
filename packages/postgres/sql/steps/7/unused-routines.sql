-- No process on version 6 calls these. A new log lacks them, and `drop function if exists` would
-- send a notice, which some drivers print.
if to_regproc('goethe.retained_topics') is not null then
  drop function goethe.retained_topics;
end if;
if to_regproc('goethe.settle_plain_acks') is not null then
  drop function goethe.settle_plain_acks;
end if;
-- The calls of version 6 reach its successor, whose last parameter has a default.
if to_regprocedure('goethe.store_waiting(goethe.waiting[], bigint)') is not null then
  drop function goethe.store_waiting(goethe.waiting[], bigint);
end if;
