-- Packs the entries of a list into pages. With its index, a row of `time_entries` takes about 125
-- bytes, and each further entry in it takes 16.
--
-- The log, and each topic, type and tag, has a list of its events that are out of order. An entry
-- is the time (`at`) and the id of one. Its `ordered_id` says that all events of the list between
-- that id and its own are out of order; see time-lists.sql.
--
-- A page is one row. `at` and `id` are its last entry, and `earlier_ats` and `earlier_ids` have the
-- others in ascending order, or are null. The pages of a list do not overlap. So the first row at
-- or behind an entry is the only one that can have it. Search a list with `listed` or `page_for`,
-- because the primary key has only the last entry of each page.
--
-- An entry with an `ordered_id` ends its page. The list of the log has a row for each entry,
-- because the view `events_by_time` needs them in an index.

-- The entries of a list from one pair of time and id up to, but without, another, in their order or
-- backwards. PostgreSQL inlines this, and reads only as many pages as the caller's limit needs.
create function goethe.listed(
  of_list text, low_at bigint, low_id bigint, high_at bigint, high_id bigint, backwards boolean)
returns table (at bigint, id bigint) language sql stable as $$
  select ats[n], ids[n]
  from (
    select ats, ids, generate_subscripts(ids, 1, backwards) as n
    from (
      (select earlier_ats || at, earlier_ids || id
        from goethe.time_entries
        where not backwards and list = of_list
          and (at, id) >= (low_at, low_id) and (at, id) < (high_at, high_id)
        order by at, id)
      union all
      -- This page ends behind the range, but may begin in it.
      (select earlier_ats || at, earlier_ids || id
        from goethe.time_entries
        where list = of_list and (at, id) >= (high_at, high_id)
        order by at, id
        limit 1)
      union all
      (select earlier_ats || at, earlier_ids || id
        from goethe.time_entries
        where backwards and list = of_list
          and (at, id) >= (low_at, low_id) and (at, id) < (high_at, high_id)
        order by at desc, id desc)) pages (ats, ids)) entries
  where (ats[n], ids[n]) >= (low_at, low_id) and (ats[n], ids[n]) < (high_at, high_id)
$$;

-- The page that has an entry, or that would take it. There is none behind the end of the list.
create function goethe.page_for(of_list text, entry_at bigint, entry_id bigint)
returns table (row_id tid, at bigint, id bigint, ordered_id bigint, ats bigint[], ids bigint[])
language sql stable as $$
  select ctid, at, id, ordered_id, earlier_ats || at, earlier_ids || id
  from goethe.time_entries
  where list = of_list and (at, id) >= (entry_at, entry_id)
  order by at, id
  limit 1
$$;

-- The pages that new entries change or begin, of any length. The entries are sorted by the primary
-- key, and have higher ids than all stored ones. This looks only once for each page and for the end
-- of each list, because a look may pass all the dead rows of a deleted topic.
create function goethe.pages_with(added goethe.time_entries[])
returns table (list text, ordered_id bigint, ats bigint[], ids bigint[])
language plpgsql stable as $$
declare
  entry goethe.time_entries;
  -- The time at which the stored page ends. It is null behind the end of the list.
  page_at bigint;
  -- How many entries of the page come before the new one.
  before int;
begin
  foreach entry in array added loop
    if entry.list is distinct from list or entry.at >= page_at then
      if ids <> '{}' then return next; end if;
      list := entry.list;
      select page.at, page.ordered_id, page.ats, page.ids into page_at, ordered_id, ats, ids
      from goethe.page_for(entry.list, entry.at, entry.id) page;
    end if;
    before := coalesce(width_bucket(entry.at, ats), 0);
    if entry.ordered_id is null then
      ats := ats[:before] || entry.at || ats[before + 1:];
      ids := ids[:before] || entry.id || ids[before + 1:];
    else
      return query
      select list, entry.ordered_id, ats[:before] || entry.at, ids[:before] || entry.id;
      ats := ats[before + 1:];
      ids := ids[before + 1:];
    end if;
  end loop;
  if ids <> '{}' then return next; end if;
end $$;

-- Stores those pages, and divides the long ones. Events whose times ascend cause no update.
create function goethe.add_entries(added goethe.time_entries[])
returns void language plpgsql as $$
declare
  -- A page stays below the 2 KB from which PostgreSQL compresses a row.
  entries_max constant int := 64;
begin
  insert into goethe.time_entries as stored (list, at, id, ordered_id, earlier_ats, earlier_ids)
  select list, ats[last], ids[last], case when last = size then ordered_id end,
    nullif(ats[first:last - 1], '{}'), nullif(ids[first:last - 1], '{}')
  from goethe.pages_with(added),
    lateral (select cardinality(ids), (cardinality(ids) - 1) / entries_max + 1) whole (size, count),
    generate_series(1, count) n,
    lateral (select (n - 1) * size / count + 1, n * size / count) piece (first, last)
  on conflict (list, at, id) do update
  set earlier_ats = excluded.earlier_ats, earlier_ids = excluded.earlier_ids
  where stored.earlier_ids is distinct from excluded.earlier_ids;
end $$;

-- Removes the entries of stored events from all their lists, or else from `only_list`.
create function goethe.remove_entries(event_ids bigint[], only_list text)
returns void language plpgsql as $$
declare
  row_ids tid[] := array(
    select page.row_id
    from goethe.stored_events e,
      goethe.lists_of(e.topic, e.type, e.tags),
      goethe.page_for(goethe.list_of(path, key), goethe.time_of(e.id, e.tags), e.id) page
    where e.id = any (event_ids) and (goethe.list_of(path, key) <> only_list) is not true);
begin
  with taken as (
    delete from goethe.time_entries
    where ctid = any (row_ids)
    returning *)
  insert into goethe.time_entries (list, at, id, ordered_id, earlier_ats, earlier_ids)
  -- What `ordered_id` says holds only up to the id that had it.
  select list, ats[size], ids[size], case when ids[size] <= taken.id then ordered_id end,
    nullif(ats[:size - 1], '{}'), nullif(ids[:size - 1], '{}')
  from taken,
    lateral (
      select array_agg(own.at) as ats, array_agg(own.id) as ids, count(*)::int as size
      from unnest(earlier_ats || taken.at, earlier_ids || taken.id) as own (at, id)
      where own.id not in (select unnest(event_ids))) rest
  where size > 0;
end $$;
