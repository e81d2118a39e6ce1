-- Finds events by topics, types and tags. Reads, conditions, consumers and redactions all search
-- with `find`. matching.sql says which events fit a search.
--
-- `find` takes the first of five strategies that applies:
--
-- 1. An entity is one topic, or the few events with one tag in it. Most searches load one.
-- 2. A search with { ids } from read-ahead.sql looks only at these.
-- 3. One range of one index needs no choice of a path.
-- 4. Neither do items whose first tag, topics or types have only a few events.
-- 5. Any other search goes in iterations; see iterations.sql.
--
-- `ids_in_iterations` could serve any search. All other ways are fast paths, which must find what
-- it finds; src/read/strategies.int.test.ts compares them. short-searches.sql has their
-- conditions and their queries.
--
-- The `reach` of an index is the last id that a bounded scan of it has covered; see
-- `farthest_path`.
--
-- An item is one alternative of the query. `with fixed plans` is a macro for settings that make
-- query plans independent of statistics; see sql/README.md.

-- The first events with ids above `after`, up to and including `through`. Backwards, the last ones,
-- newest first.
create function goethe.find(
  search jsonb, after bigint, through bigint, count_max int, backwards boolean default false
) returns setof goethe.stored_events language plpgsql stable with fixed plans as $$
declare
  of_topic text;
  items goethe.search[];
  s goethe.search;
  ids bigint[];
  few_ids bigint[];
  bound int := 64;
  best record;
  count int;
begin
  if after >= through then return; end if;

  -- 1. An entity.
  if not backwards and goethe.is_entity_search(search) then
    of_topic := search->'topics'->>0;
    if search->'tags' is null then
      return query select * from goethe.first_of_topic(of_topic, after, through, count_max);
      return;
    elsif search->'tags'->1 is null then
      ids := array(select * from goethe.first_tagged_ids(search->'tags'->>0, after, through));
      -- `first_tagged_ids` returns at most 64, so fewer are all events with that tag.
      if cardinality(ids) < 64 then
        return query select * from goethe.first_among(ids, of_topic, count_max);
        return;
      end if;
    end if;
  end if;

  -- 2. Listed ids.
  items := goethe.items_of(search);
  if jsonb_exists(search, 'ids') then
    ids := array(select jsonb_array_elements_text(search->'ids')::bigint);
    return query
      select *
      from goethe.fitting(items, ids) e
      where e.id > after and e.id <= through
      limit count_max;
    return;
  end if;

  -- 3. One range.
  s := items[1];
  if cardinality(items) = 1 and goethe.is_one_range(s) then
    return query select * from goethe.scan_one_range(s, after, through, count_max, backwards);
    return;
  end if;

  -- 4. A few events for each item. Several items each check their own, and one item leaves that to
  -- the last statement.
  ids := '{}';
  foreach s in array items loop
    few_ids := goethe.few_entries(s, after, through);
    exit when few_ids is null;
    if cardinality(items) > 1 then
      ids := ids || array(select id from goethe.fitting_item(s, few_ids));
    end if;
  end loop;
  if few_ids is not null then
    if cardinality(items) > 1 then
      few_ids := ids;
      s := null;
    end if;
    if few_ids = '{}' then return; end if;
    return query
      select *
      from goethe.fitting_item(s, few_ids) e
      order by case when backwards then -e.id else e.id end
      limit count_max;
    return;
  end if;

  -- 5. Iterations.
  if cardinality(items) <> 1 then
    ids := goethe.ids_in_iterations(items, after, through, count_max, backwards);
    return query select * from goethe.fitting(items, ids);
    return;
  end if;
  -- One item has nothing to merge, so it fetches each event only once. In a function of its own,
  -- this loop would cost each read of a prefix a copy of its events.
  while count_max > 0 and after < through loop
    best := goethe.farthest_path(s, after, through, bound, backwards);
    if best.ids <> '{}' then
      return query
        select *
        from goethe.fetch_entries(s, best.path, best.key, best.ids, count_max, backwards);
      get diagnostics count = row_count;
      count_max := count_max - count;
    end if;
    exit when best.reach is null;
    if backwards then
      through := best.reach - 1;
    else
      after := best.reach;
    end if;
    bound := goethe.next_bound(bound, count_max);
  end loop;
end $$;
