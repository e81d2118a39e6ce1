-- The indexes that give events in the order of their ids, and which of them serves a search best. A
-- path is 'tag', 'type', 'topic' or 'log', and an index key names one of its ranges. search.sql and
-- iterations.sql tell how `find` uses them.
--
-- An entry is one id in an index. Each function looks at the ids above `after`, up to and including
-- `through`. `s` is a search for one item of a query. `= any (array[key])` and the order leave the
-- planner only the wanted index.

-- Walks one range of one index, and returns the events that fit the search. Each path and each
-- direction has a statement of its own, so that each has its own plan.
create function goethe.scan(
  s goethe.search, path text, key text, after bigint, through bigint, count_max int,
  backwards boolean
) returns setof goethe.stored_events language plpgsql stable as $$
begin
  -- `offset 0` and `= any` leave the planner no other index. With `=`, the primary key would have
  -- the right order too. `type is not null` is the condition of the index of types.
  if not backwards then
    case path
    when 'tag' then
      return query
        select e.*
        from goethe.tags t,
          lateral (
            select *
            from goethe.stored_events stored
            where stored.id = t.id and goethe.fits(s, stored)
            offset 0) e
        where t.tag = key and t.id > after and t.id <= through
        order by t.id
        limit count_max;
    when 'topic' then
      return query
        select *
        from goethe.stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through and goethe.fits(s, e)
        order by e.topic, e.id
        limit count_max;
    when 'type' then
      return query
        select *
        from goethe.stored_events e
        where e.type = any (array[key])
          and e.id > after
          and e.id <= through
          and e.type is not null
          and goethe.fits(s, e)
        order by e.type, e.id
        limit count_max;
    when 'log' then
      return query
        select *
        from goethe.stored_events e
        where e.id > after and e.id <= through and goethe.fits(s, e)
        order by e.id
        limit count_max;
    end case;
  else
    case path
    when 'tag' then
      return query
        select e.*
        from goethe.tags t,
          lateral (
            select *
            from goethe.stored_events stored
            where stored.id = t.id and goethe.fits(s, stored)
            offset 0) e
        where t.tag = key and t.id > after and t.id <= through
        order by t.id desc
        limit count_max;
    when 'topic' then
      return query
        select *
        from goethe.stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through and goethe.fits(s, e)
        order by e.topic desc, e.id desc
        limit count_max;
    when 'type' then
      return query
        select *
        from goethe.stored_events e
        where e.type = any (array[key])
          and e.id > after
          and e.id <= through
          and e.type is not null
          and goethe.fits(s, e)
        order by e.type desc, e.id desc
        limit count_max;
    when 'log' then
      return query
        select *
        from goethe.stored_events e
        where e.id > after and e.id <= through and goethe.fits(s, e)
        order by e.id desc
        limit count_max;
    end case;
  end if;
end $$;

-- A text that sorts after all names with this prefix. A name has at most 63 characters of four
-- bytes. 1114111 is the highest code point.
create function goethe.prefix_end(prefix text) returns text language sql immutable as $$
  select prefix || repeat(chr(1114111), 64)
$$;

-- The first topics with a prefix. Null for `count_max` allows any number.
create function goethe.topics_with(prefix text, count_max int) returns text[]
language plpgsql stable as $$
begin
  return array(
    select t.topic
    from goethe.topics t
    where t.topic >= prefix and t.topic < goethe.prefix_end(prefix)
    order by t.topic
    limit count_max);
end $$;

-- The ids of the first entries in one range of an index. The planner inlines this, and drops the
-- branches that constant arguments rule out.
create function goethe.entries(
  path text, key text, after bigint, through bigint, count_max int, backwards boolean
) returns setof bigint language sql stable as $$
  (select id
   from goethe.tags
   where path = 'tag' and not backwards and tag = key and id > after and id <= through
   order by id
   limit count_max)
  union all
  (select id
   from goethe.tags
   where path = 'tag' and backwards and tag = key and id > after and id <= through
   order by id desc
   limit count_max)
  union all
  (select id
   from goethe.stored_events
   where path = 'topic'
     and not backwards
     and topic = any (array[key])
     and id > after
     and id <= through
   order by topic, id
   limit count_max)
  union all
  (select id
   from goethe.stored_events
   where path = 'topic' and backwards and topic = any (array[key]) and id > after and id <= through
   order by topic desc, id desc
   limit count_max)
  union all
  (select id
   from goethe.stored_events
   where path = 'type'
     and not backwards
     and type is not null
     and type = any (array[key])
     and id > after
     and id <= through
   order by type, id
   limit count_max)
  union all
  (select id
   from goethe.stored_events
   where path = 'type'
     and backwards
     and type is not null
     and type = any (array[key])
     and id > after
     and id <= through
   order by type desc, id desc
   limit count_max)
  union all
  (select id
   from goethe.stored_events
   where path = 'log' and not backwards and id > after and id <= through
   order by id
   limit count_max)
  union all
  (select id
   from goethe.stored_events
   where path = 'log' and backwards and id > after and id <= through
   order by id desc
   limit count_max)
$$;

-- The first ids of several ranges together. Each range gives its share, and only those that may
-- have more of the first ids are asked again, for a larger share. So this costs about `count_max`
-- entries, and one look into each range.
create function goethe.merged_entries(
  path text, keys text[], after bigint, through bigint, count_max int, backwards boolean
) returns bigint[] language plpgsql stable as $$
declare
  direction int := case when backwards then -1 else 1 end;
  ids bigint[] := '{}';
  -- How many entries each range gives in this pass.
  share int := 0;
begin
  while keys <> '{}' loop
    share := least(greatest(2 * share, 2 * count_max / cardinality(keys) + 1), count_max);
    with ranges as materialized (
      select
        key,
        array(select * from goethe.entries(path, key, after, through, share, backwards)) as own_ids
      from unnest(keys) key),
    merged as materialized (
      select array(
        select id
        from (select unnest(own_ids) from ranges union select unnest(ids)) known (id)
        order by id * direction
        limit count_max) as first_ids)
    -- A range stays if it has filled its share, and its last entry comes before the last of the
    -- first ids.
    select
      first_ids,
      array(
        select key
        from ranges
        where cardinality(own_ids) = share
          and (cardinality(first_ids) < count_max
            or own_ids[share] * direction < (select first_ids[count_max]) * direction))
    into ids, keys
    from merged;
    continue when cardinality(ids) < count_max;
    -- No entry beyond that last id can be among the first ones.
    if backwards then
      after := ids[count_max] - 1;
    else
      through := ids[count_max];
    end if;
  end loop;
  return ids;
end $$;

-- The ids that the first tag, the topics or the types of an item have, in any order, if they are
-- fewer than 64. Otherwise null.
create function goethe.few_entries(s goethe.search, after bigint, through bigint) returns bigint[]
language plpgsql stable as $$
declare
  ids bigint[];
begin
  if s.tags <> '{}' then
    ids := array(
      select t.id
      from goethe.tags t
      where t.tag = s.tags[1] and t.id > after and t.id <= through
      order by t.id
      limit 64);
  elsif s.topics is not null then
    ids := array(
      select e.id
      from unnest(s.topics) key,
        lateral (
          select stored.id
          from goethe.stored_events stored
          where stored.topic = any (array[key]) and stored.id > after and stored.id <= through
          order by stored.topic, stored.id
          limit 64) e
      limit 64);
  end if;
  if s.types is not null and (ids is null or cardinality(ids) = 64) then
    ids := array(
      select e.id
      from unnest(s.types) key,
        lateral (
          select stored.id
          from goethe.stored_events stored
          where stored.type = any (array[key])
            and stored.id > after
            and stored.id <= through
            and stored.type is not null
          order by stored.type, stored.id
          limit 64) e
      limit 64);
  end if;
  return case when cardinality(ids) < 64 then ids end;
end $$;

-- The most entries that an index gets in one iteration. Their ids are in memory together, so this
-- allows 32 MiB.
create function goethe.round_entries_max() returns int language sql immutable as $$
  select 4194304
$$;

-- How many topics can be looked into for the cost of so many entries of one range.
create function goethe.topics_worth(entries int) returns int language sql immutable as $$
  select entries / 8
$$;

-- Finds the index that gets farthest with `bound` entries, for one item of a query. `ids` are these
-- entries, and `reach` is the last of them, or null if the index has no more. `key` is null if they
-- come from several ranges.
create function goethe.farthest_path(
  s goethe.search, after bigint, through bigint, bound int, backwards boolean,
  out path text, out key text, out ids bigint[], out reach bigint
) language plpgsql stable as $$
declare
  -- The candidates: one path for each tag, then those of the topics and the types.
  paths text[] := array_fill('tag'::text, array[coalesce(cardinality(s.tags), 0)]);
  keys text[];
  own_ids bigint[];
begin
  if s.topics is not null then paths := paths || 'topic'::text; end if;
  if s.types is not null then paths := paths || 'type'::text; end if;
  if paths = '{}' then paths := '{log}'; end if;
  -- A prefix comes last, because it may have too many topics to take part.
  if s.topics is null and s.prefix <> '' then paths := paths || 'topic'::text; end if;
  for n in 1 .. cardinality(paths) loop
    keys := case paths[n]
      when 'tag' then s.tags[n:n]
      when 'topic' then s.topics
      when 'type' then s.types
      else '{""}'
    end;
    if keys is null then
      keys := goethe.topics_with(s.prefix, goethe.topics_worth(bound) + 1);
      exit when cardinality(keys) > goethe.topics_worth(bound);
      keys := array(select topic from unnest(keys) topic where goethe.has_topic(s, topic));
    end if;
    -- Each call of `entries` names its path by a constant, so that its plan has only that index.
    if cardinality(keys) <> 1 then
      own_ids := goethe.merged_entries(paths[n], keys, after, through, bound, backwards);
    elsif paths[n] = 'tag' then
      own_ids := array(
        select * from goethe.entries('tag', keys[1], after, through, bound, backwards));
    elsif paths[n] = 'topic' then
      own_ids := array(
        select * from goethe.entries('topic', keys[1], after, through, bound, backwards));
    elsif paths[n] = 'type' then
      own_ids := array(
        select * from goethe.entries('type', keys[1], after, through, bound, backwards));
    else
      own_ids := array(select * from goethe.entries('log', '', after, through, bound, backwards));
    end if;
    -- An earlier candidate has got at least as far.
    continue when (backwards and own_ids[bound] >= reach)
      or (not backwards and own_ids[bound] <= reach);
    path := paths[n];
    key := case when cardinality(keys) = 1 then keys[1] end;
    ids := own_ids;
    reach := own_ids[bound];
    exit when reach is null;
  end loop;
end $$;
