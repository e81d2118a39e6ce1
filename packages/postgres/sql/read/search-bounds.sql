-- Bounds the work of a search that only serves a count or a report.
--
-- `find` goes on until it has enough events, however rare they are. `reach_of` tells up to which id
-- that stays cheap. A `path` is the index of tags, types, topics or the whole log, and a `key`
-- names one of its ranges, as in paths.sql. Each function looks at the ids above `after`,
-- up to and including `through`. `= any (array[key])` and the order leave the planner only the
-- wanted index.

-- Whether these ranges of an index have fewer than `bound` entries together.
create function goethe.is_short(path text, keys text[], after bigint, through bigint, bound int)
returns boolean language plpgsql stable as $$
declare
  key text;
begin
  foreach key in array keys loop
    case path
    when 'tag' then
      bound := bound - (
        select count(*)
        from (
          select
          from goethe.tags t
          where t.tag = key and t.id > after and t.id <= through
          order by t.id
          limit bound) entries);
    when 'topic' then
      bound := bound - (
        select count(*)
        from (
          select
          from goethe.stored_events e
          where e.topic = any (array[key]) and e.id > after and e.id <= through
          order by e.topic, e.id
          limit bound) entries);
    when 'type' then
      bound := bound - (
        select count(*)
        from (
          select
          from goethe.stored_events e
          where e.type = any (array[key])
            and e.id > after
            and e.id <= through
            and e.type is not null
          order by e.type, e.id
          limit bound) entries);
    end case;
    if bound = 0 then return false; end if;
  end loop;
  return true;
end $$;

-- Guesses which index has the fewest entries for one item of a query, and gives the keys of its
-- ranges.
create function goethe.shortest_path(
  s goethe.search, after bigint, through bigint,
  out path text, out keys text[]
) language plpgsql stable as $$
declare
  topics text[] := s.topics;
  bound int;
  tag text;
begin
  if s.tags is not null and cardinality(s.tags) = 1 and s.types is null and s.prefix = '' then
    -- One tag in the whole log leaves no choice.
    path := 'tag';
    keys := s.tags;
    return;
  end if;
  -- The first index that is short wins, so a very short one comes before a fairly short one.
  foreach bound in array array[64, 4096] loop
    foreach tag in array coalesce(s.tags, '{}') loop
      if goethe.is_short('tag', array[tag], after, through, bound) then
        path := 'tag';
        keys := array[tag];
        return;
      end if;
    end loop;
    if topics is null and s.prefix <> '' then
      -- A prefix with few topics is as good as their list. With more, a search must walk another
      -- index.
      topics := array(
        select t.topic
        from goethe.topics t
        where t.topic >= s.prefix and t.topic < goethe.prefix_end(s.prefix)
        order by t.topic
        limit 101);
      if cardinality(topics) > 100 then topics := null; end if;
    end if;
    -- Only one index is left.
    exit when s.tags is null and (s.types is null or topics is null);
    if topics is not null and goethe.is_short('topic', topics, after, through, bound) then
      path := 'topic';
      keys := topics;
      return;
    end if;
    if s.types is not null and goethe.is_short('type', s.types, after, through, bound) then
      path := 'type';
      keys := s.types;
      return;
    end if;
  end loop;
  -- No index is short, and a tag is most likely to be rare.
  if s.tags is not null then
    path := 'tag';
    keys := s.tags[1:1];
  elsif s.types is not null then
    path := 'type';
    keys := s.types;
  elsif topics is not null then
    path := 'topic';
    keys := topics;
  else
    path := 'log';
    keys := '{""}';
  end if;
end $$;

-- The id up to which some index has at most about 10,000 entries for each item of a query. That
-- bounds the work of `find`.
create function goethe.reach_of(search jsonb, after bigint, inout through bigint)
language plpgsql stable as $$
declare
  s goethe.search := jsonb_populate_record(null::goethe.search, search);
  items jsonb := s.items;
  chosen record;
  key text;
  entries int;
  -- The id of the first entry that exceeds the share of a range.
  beyond bigint;
begin
  s.items := null;
  for item in 0 .. coalesce(jsonb_array_length(items), 1) - 1 loop
    if items is not null then s := jsonb_populate_record(s, items->item); end if;
    chosen := goethe.shortest_path(s, after, through);
    -- One range may have all events of a full count, which stops once it has passed 1,000.
    entries := greatest(10000 / greatest(cardinality(chosen.keys), 1), 1001);
    foreach key in array chosen.keys loop
      case chosen.path
      when 'tag' then
        select t.id
        into beyond
        from goethe.tags t
        where t.tag = key and t.id > after and t.id <= through
        order by t.id
        offset entries
        limit 1;
      when 'topic' then
        select e.id
        into beyond
        from goethe.stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through
        order by e.topic, e.id
        offset entries
        limit 1;
      when 'type' then
        select e.id
        into beyond
        from goethe.stored_events e
        where e.type = any (array[key]) and e.id > after and e.id <= through and e.type is not null
        order by e.type, e.id
        offset entries
        limit 1;
      when 'log' then
        select e.id
        into beyond
        from goethe.stored_events e
        where e.id > after and e.id <= through
        order by e.id
        offset entries
        limit 1;
      end case;
      through := coalesce(beyond - 1, through);
    end loop;
  end loop;
end $$;
