-- The general way of `find`, which serves any search.
--
-- Four indexes give events in the order of their ids: by tag, by type, by topic, and the primary
-- key (paths.sql). Statistics know nothing of single tags and topics, so the search goes in
-- iterations. In each iteration, every index that could serve gets the same number of entries, and
-- the one that gets farthest with them wins. Its `reach` is the last id that it has scanned, or
-- null if it has got to the end. The search fetches its events, `fits` checks the rest, and the
-- next iteration goes on from there with more entries. So a search costs a small multiple of what
-- the best index would cost, and it looks only a little beyond the last event that it returns.
--
-- No index has the events of a prefix in order. Its topics take part once the iterations have cost
-- as much as a look into each.
--
-- An item is one alternative of the query. A path is the index that serves it: 'log' is the primary
-- key. `key` is the tag, type or topic within that index.

-- The first events that fit among the `ids` of `farthest_path`.
create function goethe.fetch_entries(
  s goethe.search, path text, key text, ids bigint[], count_max int, backwards boolean
) returns setof goethe.stored_events language plpgsql stable as $$
declare
  run_length_min constant int := 32;
  count int := cardinality(ids);
  -- Where each run of consecutive ids begins in `ids`.
  starts int[];
begin
  -- The events of one append have consecutive ids. Such a run is one range of any index, so that of
  -- a type can leave out the other events without fetching them.
  if count >= run_length_min and path <> 'log' then
    starts := array(
      select n
      from generate_series(1, count) n
      where n = 1 or abs(ids[n] - ids[n - 1]) > 1
      limit count / run_length_min + 1);
  end if;
  if cardinality(starts) <= count / run_length_min then
    key := case when cardinality(s.types) = 1 then s.types[1] end;
    return query
      select e.*
      from generate_subscripts(starts, 1) n,
        lateral (
          select ids[starts[n]] as one, ids[coalesce(starts[n + 1] - 1, count)] as other) ends,
        goethe.scan(
          s,
          case when key is null then 'log' else 'type' end,
          key,
          least(one, other) - 1,
          greatest(one, other),
          count_max,
          backwards) e
      limit count_max;
  elsif key is null then
    -- The entries come from several ranges, so each event needs a look of its own.
    return query
      select *
      from goethe.fitting(array[s], ids)
      limit count_max;
  else
    -- They are one range, whose ends come in either order.
    return query
      select *
      from goethe.scan(
        s, path, key, least(ids[1], ids[count]) - 1, greatest(ids[1], ids[count]), count_max,
        backwards);
  end if;
end $$;

-- The entries that each index gets in the next iteration: four times as many, or at once enough for
-- a page of up to 1,024 events. The first iteration has 64.
create function goethe.next_bound(bound int, count_max int) returns int
language sql immutable as $$
  select least(greatest(4 * bound, least(count_max, 1024)), goethe.round_entries_max())
$$;

-- The ids of the events that `find` returns, for any number of items.
create function goethe.ids_in_iterations(
  items goethe.search[], after bigint, through bigint, count_max int, backwards boolean
) returns bigint[] language plpgsql stable as $$
declare
  bound int := 64;
  lacking int := count_max;
  s goethe.search;
  best record;
  low bigint;
  high bigint;
  candidates bigint[];
  ids bigint[] := '{}';
begin
  while lacking > 0 and after < through loop
    -- The iteration covers the ids above `low` up to `high`. It ends where the first item runs out
    -- of entries, so an item without events does not search the rest of the log for each page.
    low := after;
    high := through;
    candidates := '{}';
    foreach s in array items loop
      best := goethe.farthest_path(s, low, high, bound, backwards);
      if backwards then
        low := coalesce(best.reach - 1, low);
      else
        high := coalesce(best.reach, high);
      end if;
      continue when best.ids = '{}';
      candidates := candidates
        || array(select id from goethe.fitting(array[s], best.ids) limit lacking);
    end loop;
    if candidates <> '{}' then
      -- An event may fit several items, and a later item may have narrowed the iteration.
      ids := ids || array(
        select id
        from unnest(candidates) id
        where id > low and id <= high
        group by id
        order by case when backwards then -id else id end);
      lacking := count_max - cardinality(ids);
    end if;
    if backwards then
      through := low;
    else
      after := high;
    end if;
    bound := goethe.next_bound(bound, lacking);
  end loop;
  return ids[:count_max];
end $$;
