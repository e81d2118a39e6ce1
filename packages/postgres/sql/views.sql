-- The views for SQL and BI tools. Unlike the tables, they keep their columns in later versions.

-- Null unless PostgreSQL accepts the bytes as jsonb.
create function goethe.json_of(bytes bytea) returns jsonb language plpgsql immutable strict as $$
begin
  return ltrim(convert_from(bytes, 'UTF8'), chr(65279))::jsonb;
exception when data_exception or statement_too_complex then
  return null;
end $$;

-- The lowest id at or after a time. `id >= id_at(…)` uses an index, and `time >= …` does not.
create function goethe.id_at(at timestamptz) returns bigint language sql immutable strict as $$
  select (extract(epoch from at at time zone 'UTC') * 1e9)::bigint
$$;

create view goethe.events as
  select id,
    to_timestamp(id / 1000000000) + (id % 1000000000 / 1000) * interval '1 microsecond' as time,
    topic,
    sequence,
    type,
    array(select tag from unnest(tags) tag where tag >= ' ') as tags,
    goethe.json_of(convert_to(metadata, 'UTF8')) as metadata,
    goethe.json_of(payload) as data,
    payload
  from goethe.stored_events
  where id <= (select max(id) from goethe.marks);

-- Join this with `events` to find the events of a tag by an index.
create view goethe.event_tags as
  select tag, id from goethe.tags where tag >= ' ' and id <= (select max(id) from goethe.marks);
