-- Lets the topics of one call share a look at their readers.
--
-- Before a trim removes events, it asks several times which cursors hold or miss them. Each answer
-- passes all cursors over several topics, and searches each one that reads the topic. But usually
-- all readers have finished those events long ago. So a call for many topics asks that first, and
-- reads each cursor once. Only the topics that are left need the searches.
--
-- A cursor has finished the events up to its `read_id` that have no delivery. A topic may be left
-- without need, for example because of a cursor that has ceded it or whose query does not match.
-- src/removal/finished-topics.int.test.ts compares shared trims with single ones, which always
-- search.

-- `ends` has an id for each topic. Returns those entries up to which all cursors have finished the
-- topic. It says nothing about replayed dead letters.
create function goethe.finished_among(ends jsonb) returns jsonb language plpgsql stable as $$
begin
  ends := jsonb_strip_nulls(ends);
  if (ends <> '{}') is not true then return '{}'; end if;
  return ends - array(
    with ranges as materialized (
      select key collate "C" as topic, value::bigint as through,
        (select greatest(t.trimmed_id, t.first_id - 1) from goethe.topics t where t.topic = key)
          as after
      from jsonb_each(ends)
    ),
    several as materialized (
      select number, read_id, goethe.list_in(topics) as listed, substr(topics, 3) as prefix
      from goethe.cursors
      -- A name is 'topics:consumer', and ';' follows ':'. For several topics, it begins with '*:'.
      where name > '*:' and name < '*;'
    ),
    readings as (
      select c.number, c.read_id, r.*
      from ranges r,
        lateral (
          select number, read_id
          from goethe.cursors
          where name > r.topic || ':' and name < r.topic || ';'
          offset 0) c
      union all
      select c.number, c.read_id, r.*
      from ranges r
      -- This is cheaper than `reads`, and differs only in that it adds the dead-letter topics.
      join several c on coalesce(r.topic = any (c.listed), starts_with(r.topic, c.prefix))
    ),
    -- One search of a cursor's deliveries serves all its topics.
    readers as materialized (
      select topics, throughs,
        least(read_id, (
          select d.id - 1
          from goethe.deliveries d
          where d.cursor = number and d.id > after and d.id <= through
          order by d.id
          limit 1)) as finished_id,
        through
      from (
        select number, read_id, min(after) as after, max(through) as through,
          array_agg(topic) as topics, array_agg(through) as throughs
        from readings
        group by number, read_id) grouped
    )
    select own.topic
    from readers, unnest(topics, throughs) own (topic, through)
    where finished_id < readers.through and finished_id < own.through);
end $$;
