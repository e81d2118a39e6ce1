-- The conditions and the queries with which `find` avoids iterations; search.sql lists its
-- strategies. PostgreSQL inlines these functions, so they cost no call.
--
-- A range has the ids above `after`, up to and including `through`. `s` is a search for one item of
-- a query; see matching.sql.

-- Whether a search names one topic, and nothing else but tags.
create function goethe.is_entity_search(search jsonb) returns boolean language sql stable as $$
  select search - 'tags' = jsonb_build_object('topics', jsonb_build_array(search->'topics'->0))
$$;

-- With `=` instead of `any`, the planner could walk the primary key through the whole log.
create function goethe.first_of_topic(of_topic text, after bigint, through bigint, count_max int)
returns setof goethe.stored_events language sql stable as $$
  select *
  from goethe.stored_events e
  where e.topic = any (array[of_topic]) and e.id > after and e.id <= through
  order by e.topic, e.id
  limit count_max
$$;

-- The first 64 ids with a tag, in any topic. As in `few_entries`, a tag with fewer has only a few.
create function goethe.first_tagged_ids(of_tag text, after bigint, through bigint)
returns setof bigint language sql stable as $$
  select t.id
  from goethe.tags t
  where t.tag = of_tag and t.id > after and t.id <= through
  order by t.id
  limit 64
$$;

-- The first of these events that are in a topic. `|| ''` keeps the planner away from the index of
-- topics.
create function goethe.first_among(ids bigint[], of_topic text, count_max int)
returns setof goethe.stored_events language sql stable as $$
  select *
  from goethe.stored_events e
  where e.id = any (ids) and e.topic || '' = of_topic
  order by e.id
  limit count_max
$$;

-- Whether an item names no prefix, and at most one topic, type or tag.
create function goethe.is_one_range(s goethe.search) returns boolean language sql immutable as $$
  select coalesce(s.prefix, '') = ''
    and coalesce(cardinality(s.topics), 1) = 1
    and coalesce(cardinality(s.topics || s.types || s.tags), 0) <= 1
$$;

-- The first events of such an item.
create function goethe.scan_one_range(
  s goethe.search, after bigint, through bigint, count_max int, backwards boolean
) returns setof goethe.stored_events language sql stable as $$
  select *
  from goethe.scan(
    s,
    case
      when s.tags <> '{}' then 'tag'
      when s.types <> '{}' then 'type'
      when s.topics <> '{}' then 'topic'
      else 'log'
    end,
    (s.topics || s.types || s.tags)[1],
    after, through, count_max, backwards)
$$;

-- Those of these events that fit one item, in any order. All events fit a null item.
create function goethe.fitting_item(s goethe.search, ids bigint[])
returns setof goethe.stored_events language sql stable as $$
  select *
  from goethe.stored_events e
  where e.id = any (ids) and goethe.fits(s, e)
$$;
