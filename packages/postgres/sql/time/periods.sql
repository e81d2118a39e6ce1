-- Finds the events of a period in the order of their times, in topics that have events out of
-- order. An event is out of order if its id is not in the millisecond of its time. `read` calls
-- `find_by_time` for each page of such a read or seek.
--
-- Events sort by their sort key, which is one number made of the millisecond and the id; see
-- time-tags.sql. The result is a merge of two sorted sources. The events in order sort by their
-- ids, so the ordinary `find` has them. The others are in the time lists: secondary indexes by sort
-- key, of which the log and each topic, type and tag has one (time-lists.sql).
--
-- A query is a union of items, and each item can be served by several lists, such as that of its
-- tag or those of its topics. No statistics say which is the most selective. So the search goes in
-- iterations, as in iterations.sql: each candidate may scan the same number of entries, and the one
-- that gets farthest with them wins. `find` covers the same range of sort keys, and the next
-- iteration begins behind that range, with more entries.
--
-- `find` also returns the events out of order, which must be dropped. After an import, there can be
-- millions of them in a row. A run is such a range of ids, in which all events of one list are out
-- of order. The lists store where their runs begin and end, so `find_in_order` skips a run with one
-- lookup.
--
-- `mark` is the id up to which events may be read. `with fixed plans` stands for planner settings
-- that make the plans independent of statistics.

-- The first events with sort keys from `low` up to, but without, `high`, and with ids up to `mark`.
-- Backwards, the last ones, latest first. Null for `count_max` allows any number.
create function goethe.find_by_time(
  search jsonb, low numeric, high numeric, mark bigint, count_max int, backwards boolean)
returns setof goethe.stored_events language plpgsql stable with fixed plans as $$
declare
  -- The sort keys of an iteration are in memory together.
  bound_max constant int := 262144;
  items goethe.search[] := goethe.items_of(search);
  direction int := case when backwards then -1 else 1 end;
  bound int := coalesce(count_max, 1024);
  s goethe.search;
  best record;
  -- The bounds of one iteration.
  since numeric;
  until numeric;
  sort_keys numeric[];
  count int;
begin
  count_max := coalesce(count_max, 2 ^ 30);
  while count_max > 0 and low < high loop
    since := low;
    until := high;
    sort_keys := '{}';
    -- The item that gets least far ends the iteration, so no item has a gap in its range.
    foreach s in array items loop
      best := goethe.farthest_lists(s, since, until, mark, bound, backwards);
      sort_keys := sort_keys || best.places;
      if backwards then
        since := coalesce(best.reach, since);
      else
        until := coalesce(best.reach + 1, until);
      end if;
    end loop;

    return query
    with ordered as materialized (
      select *
      from goethe.find_in_order(search, items, goethe.last_id_before(since),
        least(goethe.last_id_before(until), mark), count_max, backwards)),
    listed as (
      select *
      from goethe.fitting(items, array(
        select goethe.id_in(sort_key)
        from unnest(sort_keys) sort_key
        where sort_key >= since and sort_key < until
          -- If `ordered` is full, the result ends with its last event at the latest.
          and (sort_key * direction > (
            select goethe.time_place(id, id) * direction
            from ordered
            offset count_max - 1)) is not true
        group by sort_key
        order by sort_key * direction))
      limit count_max)
    select *
    from (table ordered union all table listed) e
    order by goethe.place_of(id, tags) * direction
    limit count_max;

    get diagnostics count = row_count;
    count_max := count_max - count;
    if backwards then high := since; else low := until; end if;
    bound := least(4 * bound, bound_max);
  end loop;
end $$;

-- Serves a period in log order; see `NextInPeriod` in core. It answers the lowest id after `after`,
-- up to `through`, whose event may have a sort key from `low` up to, but without, `high`.
-- Backwards, it answers the highest one. The answer is null if there is none. `search` has only
-- topics.
create function goethe.next_in_period(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  -- A prefix with more topics than this is worth takes the list of the log; see `choices_of_lists`.
  bound constant int := 4096;
  search jsonb := request->'search';
  items goethe.search[] := goethe.items_of(search);
  after bigint := request->>'after';
  through bigint := least((request->>'through')::bigint, goethe.last_mark());
  low numeric := request->>'low';
  high numeric := request->>'high';
  backwards boolean := request->>'backwards';
  direction int := case when backwards then -1 else 1 end;
  low_at bigint := goethe.time_in(low);
  low_id bigint := goethe.id_in(low);
  high_at bigint := goethe.time_in(high);
  high_id bigint := goethe.id_in(high);
  ordered bigint;
  listed bigint;
begin
  select id into ordered
  from goethe.find_in_order(search, items, greatest(after, goethe.last_id_before(low)),
    least(through, goethe.last_id_before(high)), 1, backwards);
  select min(own.id) into listed
  from goethe.choices_of_lists(items[1], bound) choice,
    unnest(choice.keys) key,
    lateral (
      select min(id * direction) as id
      from goethe.listed(goethe.list_of(choice.path, key), low_at, low_id, high_at, high_id, false)
      where id > after and id <= through) own;
  return to_jsonb((direction * least(ordered * direction, listed))::text);
end $$;

-- The ways to cover one item of a query with lists. Each is a path, which is 'tag', 'type', 'topic'
-- or 'log', with the tags, types or topics whose lists it needs. The topics of a prefix are a
-- choice if a lookup in each costs no more than `bound` entries.
create function goethe.choices_of_lists(s goethe.search, bound int)
returns table (path text, keys text[]) language plpgsql stable as $$
declare
  topics_max constant int := greatest(goethe.topics_worth(bound), 16);
begin
  path := 'tag';
  for n in 1 .. coalesce(cardinality(s.tags), 0) loop
    keys := s.tags[n:n];
    return next;
  end loop;
  path := 'type';
  keys := s.types;
  if keys is not null then return next; end if;
  path := 'topic';
  keys := s.topics;
  if keys is null and s.prefix <> '' then
    keys := goethe.topics_with(s.prefix, topics_max + 1);
    if cardinality(keys) > topics_max then keys := null; end if;
  end if;
  if keys is not null then
    return next;
  elsif coalesce(s.tags || s.types, '{}') = '{}' then
    path := 'log';
    keys := '{""}';
    return next;
  end if;
end $$;

-- Scans about `bound` entries for each choice of lists, and returns those of the choice that gets
-- farthest. `places` has their sort keys. It is complete up to and including the sort key `reach`,
-- and may have some more. `reach` is null if the lists have no further entries.
create function goethe.farthest_lists(
  s goethe.search, low numeric, high numeric, mark bigint, bound int, backwards boolean,
  out places numeric[], out reach numeric)
language plpgsql stable as $$
declare
  sort_keys alias for places;
  scanned_to alias for reach;
  direction int := case when backwards then -1 else 1 end;
  low_at bigint := goethe.time_in(low);
  low_id bigint := goethe.id_in(low);
  high_at bigint := goethe.time_in(high);
  high_id bigint := goethe.id_in(high);
  choice record;
  -- The entries that each list of a choice may scan.
  share int;
  own record;
begin
  for choice in select * from goethe.choices_of_lists(s, bound) loop
    share := least(2 * bound / greatest(cardinality(choice.keys), 1) + 1, bound);
    select
      array_agg(sort_key) as sort_keys,
      -- A choice is complete only up to where the first of its lists has used up its share.
      direction * min(sort_key * direction) filter (where n = share) as scanned_to
    into own
    from unnest(choice.keys) key,
      lateral (
        select goethe.time_place(at, id) as sort_key, row_number() over () as n
        from (
          select at, id
          from goethe.listed(
            goethe.list_of(choice.path, key), low_at, low_id, high_at, high_id, backwards)
          where id <= mark
          limit share) first_entries) numbered;
    continue when own.scanned_to * direction <= scanned_to * direction;
    sort_keys := own.sort_keys;
    scanned_to := own.scanned_to;
    exit when scanned_to is null;
  end loop;
end $$;

-- As `find`, for the events that are in order. `items` are those of the search.
create function goethe.find_in_order(
  search jsonb, items goethe.search[], after bigint, through bigint, count_max int,
  backwards boolean)
returns setof goethe.stored_events language plpgsql stable as $$
declare
  step_max constant int := 4096;
  -- The extra quarter lets one step do if only some events are out of order.
  step int := least(count_max + count_max / 4 + 1, step_max);
  e goethe.stored_events;
  -- How many events of one step were out of order, and how many in order.
  dropped int;
  kept int;
begin
  while after < through loop
    if backwards then
      through := goethe.pass_runs(items, after, through, step, true);
    else
      after := goethe.pass_runs(items, after, through, step, false);
    end if;
    exit when after >= through;
    dropped := 0;
    kept := 0;
    for e in select * from goethe.find(search, after, through, step, backwards) loop
      if goethe.is_out_of_order(e.tags) then
        dropped := dropped + 1;
      else
        return next e;
        kept := kept + 1;
        if kept = count_max then return; end if;
      end if;
    end loop;
    exit when kept + dropped < step;
    if backwards then through := e.id - 1; else after := e.id; end if;
    count_max := count_max - kept;
    -- Between runs, a step is as long as the last one was useful. It grows while no run helps.
    step := least(case when kept > 0 then 2 * kept + 8 else 2 * step end, step_max);
  end loop;
end $$;

-- Skips the runs at the start of a search for events in order. Returns its new `after`, or
-- backwards its new `through`. No item has an event in order among the skipped ids.
create function goethe.pass_runs(
  items goethe.search[], after bigint, through bigint, bound int, backwards boolean)
returns bigint language plpgsql stable as $$
declare
  -- Times `direction`, a higher number is farther.
  direction int := case when backwards then -1 else 1 end;
  -- How far all items so far can skip. An item can skip as far as its best choice, and a choice as
  -- far as the worst of its lists.
  common bigint := direction * case when backwards then after else through end;
  s goethe.search;
  choice record;
  key text;
  best bigint;
  own bigint;
begin
  foreach s in array items loop
    best := null;
    for choice in select * from goethe.choices_of_lists(s, bound) loop
      own := common;
      foreach key in array choice.keys loop
        own := least(own, direction * goethe.pass_run(choice.path, key, after, through, backwards));
      end loop;
      best := greatest(best, own);
      exit when best = common;
    end loop;
    common := best;
  end loop;
  return direction * common;
end $$;

-- Does that for one list: if the list's next event is out of order, it skips that event's run. An
-- entry with an `ordered_id` says that a run goes from behind that id to its own.
create function goethe.pass_run(
  path text, key text, after bigint, through bigint, backwards boolean)
returns bigint language plpgsql stable as $$
declare
  next_id bigint;
  run record;
begin
  -- With a constant path, the plan has no branches for the other indexes.
  case path
  when 'tag' then
    select * into next_id from goethe.entries('tag', key, after, through, 1, backwards);
  when 'type' then
    select * into next_id from goethe.entries('type', key, after, through, 1, backwards);
  when 'topic' then
    select * into next_id from goethe.entries('topic', key, after, through, 1, backwards);
  when 'log' then
    select * into next_id from goethe.entries('log', key, after, through, 1, backwards);
  end case;
  if next_id is null then return case when backwards then after else through end; end if;
  select ordered_id, id into run
  from goethe.time_entries
  where list = goethe.list_of(path, key) and ordered_id < next_id
  order by ordered_id desc, id desc
  limit 1;
  if run.id >= next_id then
    return case when backwards then run.ordered_id else run.id end;
  end if;
  return case when backwards then next_id else next_id - 1 end;
end $$;
