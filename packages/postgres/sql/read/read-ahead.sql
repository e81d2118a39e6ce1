-- Lets many searches of a prefix share one look into its topics.
--
-- If the events of a prefix are rare in the log, `find` must either pass over the others or look
-- into each topic. A reader or a consumer searches again and again, and would pay that each time.
-- So it asks once for the ids of many events, keeps them, and gives the next ones to each search.
-- No event ever appears below the mark, so such a list lacks none. Its events may be trimmed or
-- redacted meanwhile, so `find` checks them again.
--
-- A search with such ids must find what it finds without them. src/read/search.int.test.ts compares
-- readers and consumers of a prefix with a plain filter.
--
-- A `reach` is the last id that a scan has covered, in the direction of the search. The mark is
-- the last id that readers see. An item is the search for one item of a query, and an entry is a
-- row of an index. `topics_worth` tells how many topics cost as much as so many entries.
-- `with fixed plans` is a macro for planner settings; see log.sql.

-- How far all items get with `bound` entries of their best indexes; null if they get to the end.
create function goethe.common_reach(
  items goethe.search[], after bigint, through bigint, bound int, backwards boolean
) returns bigint language plpgsql stable as $$
begin
  return (
    select case when backwards then max(best.reach) else min(best.reach) end
    from unnest(items) s, goethe.farthest_path(s, after, through, bound, backwards) best);
end $$;

-- The ids of all events of the prefix, up to and including `reach`. They are null if searches are
-- cheap up to there.
create function goethe.look_ahead(
  search jsonb, after bigint, through bigint, backwards boolean,
  out ids bigint[], out reach bigint
) language plpgsql stable as $$
declare
  ids_max constant int := 65536;
  -- Among the first entries, so many events are dense enough to pass over the others.
  dense_count constant int := 256;
  -- The entries that each other index gets. It grows until it is worth a look into each topic.
  bound int := 4096;
  end_id bigint := case when backwards then after + 1 else through end;
  items goethe.search[] := goethe.items_of(search - 'prefix');
  topics text[];
  -- How far the other indexes get with as many entries as the list may have.
  others_scanned_to bigint;
begin
  reach := goethe.common_reach(items, after, through, bound, backwards);
  if reach is not null
    and dense_count = (
      select count(*)
      from goethe.find(
        search,
        case when backwards then reach - 1 else after end,
        case when backwards then through else reach end,
        dense_count,
        backwards))
  then
    -- The events of the prefix are dense, so searches need no list.
    return;
  end if;
  while reach is not null loop
    if bound <= ids_max then others_scanned_to := reach; end if;
    topics := goethe.topics_with(search->>'prefix', goethe.topics_worth(bound) + 1);
    if cardinality(topics) <= goethe.topics_worth(bound) then
      bound := least(bound, ids_max);
      ids := goethe.merged_entries('topic', topics, after, through, bound, backwards);
      -- A list is useless if another index gets as far.
      if (backwards and ids[bound] >= others_scanned_to)
        or (not backwards and ids[bound] <= others_scanned_to)
      then
        ids := null;
      else
        reach := coalesce(ids[bound], end_id);
      end if;
      return;
    end if;
    if bound >= goethe.round_entries_max() then return; end if;
    bound := 4 * bound;
    reach := goethe.common_reach(items, after, through, bound, backwards);
  end loop;
  -- Another index gets to the end of the range.
  reach := end_id;
end $$;

-- Answers { ids, reach } of `look_ahead` for a reader's { search, after, through, backwards }. All
-- these events fit.
create function goethe.find_ahead(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  items goethe.search[] := goethe.items_of(goethe.search_of_read(request->'search'));
  ahead record := goethe.look_ahead(
    request->'search',
    (request->>'after')::bigint,
    least((request->>'through')::bigint, goethe.last_mark()),
    (request->>'backwards')::boolean);
begin
  return jsonb_build_object(
    'reach', ahead.reach::text,
    'ids', case
      when ahead.ids is not null then array(select id::text from goethe.fitting(items, ahead.ids))
    end);
end $$;

-- Replaces the rows of a cursor in `ids_ahead`. They ignore its query, because that may change.
create function goethe.store_ids_ahead(c goethe.cursors, search jsonb, mark bigint) returns void
language plpgsql as $$
declare
  -- A call of a worker then reads only the few ids that it needs.
  ids_per_row constant int := 100;
  ahead record := goethe.look_ahead(search, c.read_id, mark, false);
  ids bigint[] := ahead.ids;
begin
  delete from goethe.ids_ahead
  where cursor = c.number;
  insert into goethe.ids_ahead (cursor, after_id, through_id, ids)
  select
    c.number,
    coalesce(ids[n - 1], c.read_id),
    case
      when n + ids_per_row <= cardinality(ids) then ids[n + ids_per_row - 1]
      else ahead.reach
    end,
    ids[n : n + ids_per_row - 1]
  from generate_series(1, greatest(cardinality(ids), 1), ids_per_row) n;
end $$;

-- The search for the next `count_max` events of a consumer, with their ids if `ids_ahead` has that
-- many.
create function goethe.search_ahead(c goethe.cursors, count_max int, mark bigint) returns jsonb
language plpgsql as $$
declare
  search jsonb := goethe.search_in(c.topics, c.query);
  items goethe.search[];
  next_row goethe.ids_ahead;
  next_ids text[];
begin
  if coalesce(search->>'prefix', '') = '' then return search; end if;
  select * into next_row
  from goethe.ids_ahead
  where cursor = c.number and through_id > c.read_id
  order by through_id
  limit 1;
  -- The list does not reach the cursor's position, or the cursor has moved back before it.
  if not found or next_row.after_id > c.read_id then
    -- A consumer that is at most 256 events behind needs no list.
    perform
    from goethe.entries('log', '', c.read_id, mark, 257, false)
    offset 256;
    if not found then return search; end if;
    perform goethe.store_ids_ahead(c, search, mark);
  elsif next_row.ids is null then
    -- Searches are cheap in this part of the log.
    return search;
  end if;
  items := goethe.items_of(search);
  next_ids := array(
    select e.id::text
    from (
        select listed.ids
        from goethe.ids_ahead listed
        where listed.cursor = c.number and listed.through_id > c.read_id
        order by listed.through_id) listed,
      lateral (
        select id
        from goethe.fitting(
          items, array(select id from unnest(listed.ids) id where id > c.read_id and id <= mark))
        offset 0) e
    limit count_max);
  if cardinality(next_ids) = count_max then
    return search || jsonb_build_object('ids', next_ids);
  end if;
  -- The list is used up, so the next call may make a new one.
  delete from goethe.ids_ahead
  where cursor = c.number and ids is not null;
  return search;
end $$;
