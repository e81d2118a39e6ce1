-- The views show the own time of each event. They call no further function, because a role that
-- reads them would need the permission to execute it.
declare
  -- `create or replace` resets options such as `security_invoker`.
  options text := (
    select array_to_string(reloptions, ', ')
    from pg_class
    where oid = to_regclass('goethe.events'));
begin
  create or replace view goethe.events as
    select id,
      to_timestamp(at / 1000000000) + (at % 1000000000 / 1000) * interval '1 microsecond' as time,
      topic,
      sequence,
      type,
      array(select tag from unnest(tags) tag where tag >= ' ') as tags,
      goethe.json_of(convert_to(metadata, 'UTF8')) as metadata,
      goethe.json_of(payload) as data,
      payload
    from goethe.stored_events,
      -- This is `time_of`.
      lateral (
        select case
          when ascii(tags[cardinality(tags)]) = 5
            then substr(tags[cardinality(tags)], 2)::bigint * 1000000
          else id end) own (at)
    where id <= (select max(id) from goethe.marks);
  if options is not null then execute format('alter view goethe.events set (%s)', options); end if;
end;

-- The events with their time in UNIX nanoseconds. A condition on `time_ns` uses two indexes.
create view goethe.events_by_time as
  select id as time_ns, *
  from goethe.events
  where floor(extract(epoch from time) * 1000) = id / 1000000
  union all
  select at, events.*
  from goethe.time_entries join goethe.events using (id)
  where list = 'log ';
