-- Scheduled events, which the table `waiting` keeps until they are due. due.sql appends them.
--
-- To schedule is to write one row. That needs neither the log's lock nor a certain isolation level,
-- so it also works in the application's transaction. A transaction that needs the log's lock too
-- must take that lock first.
--
-- The name of a scheduled event is its `topic` and its `key`. Its position is its time `at_ms`, and
-- then its `number`. `scheduled_ms` is when the key got its first time. Times that end in `_ms` are
-- UNIX milliseconds, and `now` is in nanoseconds.
--
-- `note_change` moves the log's point in its history, and wakes the processes that wait for a
-- change. `with fixed plans` stands for planner settings that make the plans independent of
-- statistics.

-- The present time in UNIX milliseconds.
create function goethe.time_ms(request jsonb) returns jsonb language sql as $$
  select to_jsonb(goethe.now(request) / 1000000)
$$;

-- Whether an event that is scheduled again keeps its time. The same recurrence does, unless a clock
-- that was more than a day ahead has set that time. Core's wrong-clock.ts explains that rule.
create function goethe.keeps_time(former goethe.waiting, given goethe.waiting) returns boolean
language plpgsql stable as $$
declare
  day_ms constant bigint := 86400000;
begin
  if former.recurrence is null or former.recurrence is distinct from given.recurrence then
    return false;
  end if;
  -- A clock that was ahead leaves its trace in `scheduled_ms` or in the log's last id.
  return given.at_ms >= former.at_ms
    or not exists (
      select
      from unnest(array[former.scheduled_ms, goethe.last_id() / 1000000]) trace_ms
      where trace_ms > given.scheduled_ms + day_ms and former.at_ms > trace_ms - day_ms);
end $$;

-- Applies the { removed, added } of one part of an append. Each list names a key at most once. A
-- removed one is [topic, key], and the `event` of an added one is
-- [type, tags, metadata, offset, length]. The offsets of the payloads count from `shift`. The
-- caller calls `note_change`.
create function goethe.change_waiting(changes jsonb, payloads bytea, shift int, now bigint)
returns void language plpgsql as $$
declare
  name jsonb;
  first_ms bigint;
begin
  for name in select jsonb_array_elements(changes->'removed') loop
    delete from goethe.waiting w
    where w.topic = name->>0 and w.key = name->>1;
  end loop;

  with added as (
    insert into goethe.waiting as w (
      topic, key, at_ms, scheduled_ms, type, tags, metadata, payload, unless, search, after,
      recurrence)
    select
      given.topic,
      given.key,
      -- A delay is rounded up, so that it is never shorter. An event without one is due at once.
      coalesce(
        given.at_ms,
        (now + case when given.delay_ms > 0 then 999999 else 0 end) / 1000000 + given.delay_ms),
      now / 1000000,
      given.event->>0,
      string_to_array(given.event->>1, E'\t'),
      -- The log's last id replaces the 20 zeros, which begin at character 21. So the event tells
      -- when it was scheduled. Workflows use that for their starts.
      case
        when starts_with(given.event->>2, '{"$scheduledAfter":"00000000000000000000"')
          then overlay(given.event->>2 placing lpad(goethe.last_id()::text, 20, '0') from 21)
        else given.event->>2
      end,
      substr(payloads, shift + (given.event->3)::int + 1, (given.event->4)::int),
      given.unless,
      given.search,
      given.after,
      given.recurrence
    from jsonb_to_recordset(changes->'added') as given (
      topic text, key text, at_ms bigint, delay_ms bigint, event jsonb, unless text, search jsonb,
      after bigint, recurrence text)
    on conflict (topic, key) do update
    set (at_ms, scheduled_ms, number) = (
        select
          case when is_kept then w.at_ms else excluded.at_ms end,
          case when is_kept then w.scheduled_ms else excluded.scheduled_ms end,
          -- A server checks the right to read the condition's topics before it runs a position, so
          -- other topics need another position.
          case
            when is_kept
              and (w.search->'topics', w.search->'prefix')
                is not distinct from (excluded.search->'topics', excluded.search->'prefix')
              then w.number
            else excluded.number
          end
        from goethe.keeps_time(w, excluded) is_kept),
      type = excluded.type,
      tags = excluded.tags,
      metadata = excluded.metadata,
      payload = excluded.payload,
      unless = excluded.unless,
      search = excluded.search,
      after = excluded.after,
      recurrence = excluded.recurrence
    -- An event with `$keepsFormer` does not replace one that waits under its key.
    where coalesce(excluded.metadata, '') not like '{"$scheduledAfter":"%","$keepsFormer":true%'
    returning at_ms)
  select min(at_ms)
  into first_ms
  from added;
  perform goethe.lower_due_floor(first_ms);
end $$;

-- Takes the request of `write`, and applies only what its parts schedule and unschedule.
create function goethe.write_waiting(request jsonb, payloads bytea) returns void
language plpgsql with fixed plans as $$
declare
  now bigint := goethe.now(request);
  part jsonb;
begin
  -- This comes first, because it takes the log's lock once after each start of the server.
  perform goethe.note_change();
  for part in select jsonb_array_elements(request->'parts') loop
    continue when not jsonb_exists(part, 'changes');
    perform goethe.change_waiting(part->'changes', payloads, (part->'shift')::int, now);
  end loop;
  -- An import may have begun since the first line. From here on, it waits for this transaction.
  perform goethe.refuse_during_import();
end $$;

-- The bytes by which a scheduled event counts towards the size of a page or a step.
create function goethe.size_of_waiting(w goethe.waiting) returns int language sql immutable as $$
  select octet_length(w.payload)
    + coalesce(octet_length(w.metadata), 0)
    + coalesce(octet_length(w.unless), 0)
$$;

-- The first events after a position, of one { topic } with an optional { key }, or of a { prefix }.
create function goethe.waiting_after(
  request jsonb, after_ms bigint, after_number bigint, count_max int
) returns setof goethe.waiting language plpgsql stable as $$
declare
  of_topic text := request->>'topic';
  prefix text := request->>'prefix';
  topics text[];
begin
  if jsonb_exists(request, 'key') then
    return query
      select *
      from (
        select *
        from goethe.waiting w
        where w.topic = of_topic and w.key = request->>'key'
        offset 0) w
      where (w.at_ms, w.number) > (after_ms, after_number);
    return;
  elsif of_topic is not null then
    -- Each row has `at_ms >= 0`. That condition only chooses the index by topic and time.
    return query
      select *
      from goethe.waiting w
      where (w.topic, w.at_ms, w.number) > (of_topic, after_ms, after_number)
        and w.topic <= of_topic
        and w.at_ms >= 0
      order by w.topic, w.at_ms, w.number
      limit count_max;
    return;
  elsif prefix <> '' then
    -- The few events of a prefix may be far apart among those of all topics. Then it is cheaper to
    -- sort them.
    topics := array(
      select w.topic
      from goethe.waiting w
      where w.topic >= prefix and w.topic < goethe.prefix_end(prefix)
      order by w.topic
      limit 2000);
  end if;
  if cardinality(topics) < 2000 then
    return query
      select *
      from (select * from goethe.waiting w where w.topic = any (topics) offset 0) w
      where (w.at_ms, w.number) > (after_ms, after_number)
      order by w.at_ms, w.number
      limit count_max;
  else
    return query
      select *
      from goethe.waiting w
      where (w.at_ms, w.number) > (after_ms, after_number) and starts_with(w.topic, prefix)
      order by w.at_ms, w.number
      limit count_max;
  end if;
end $$;

create function goethe.describe_waiting(w goethe.waiting) returns jsonb language sql stable as $$
  select jsonb_build_object(
    'topic', w.topic,
    'key', w.key,
    'atMs', w.at_ms,
    'order', w.number,
    'type', w.type,
    'tags', w.tags,
    'metadata', w.metadata,
    'payload', encode(w.payload, 'base64'),
    'unless', w.unless,
    'recurrence', w.recurrence)
$$;

-- Answers { nowMs, events } for the request of `waiting_after` with
-- { afterMs, afterNumber, limit, bytesMax }. With an incremental sort, a page could read all events
-- of its topic through the primary key.
create function goethe.list_waiting(request jsonb) returns jsonb
language plpgsql stable set enable_incremental_sort = off with fixed plans as $$
declare
  bytes_left int := request->>'bytesMax';
  w goethe.waiting;
  events jsonb[] := '{}';
begin
  for w in
    select *
    from goethe.waiting_after(
      request,
      (request->>'afterMs')::bigint,
      (request->>'afterNumber')::bigint,
      (request->>'limit')::int)
  loop
    events := events || goethe.describe_waiting(w);
    bytes_left := bytes_left - goethe.size_of_waiting(w);
    exit when bytes_left <= 0;
  end loop;
  return jsonb_build_object('nowMs', goethe.time_ms(request), 'events', events);
end $$;

-- Whether a search would find a scheduled event by its own topic, type and tags.
create function goethe.finds_waiting(search jsonb, w goethe.waiting) returns boolean
language sql stable as $$
  select exists (
    select
    from jsonb_array_elements(coalesce(search->'items', '[{}]')) item
    where goethe.fits(
      jsonb_populate_record(null::goethe.search, (search - 'items') || item),
      jsonb_populate_record(
        null::goethe.stored_events,
        jsonb_build_object('topic', w.topic, 'type', w.type, 'tags', w.tags))))
$$;

-- The scheduled events that have the tags of one of a search's items. Null if an item has no tag,
-- or if there are `count_max` such events.
create function goethe.few_tagged_waiting(search jsonb, count_max int) returns tid[]
language plpgsql stable as $$
declare
  item jsonb;
  wanted text[];
  row_ids tid[] := '{}';
begin
  for item in select jsonb_array_elements(coalesce(nullif(search->'items', 'null'), '[{}]')) loop
    wanted := (jsonb_populate_record(null::goethe.search, (search - 'items') || item)).tags;
    if coalesce(wanted, '{}') = '{}' then return null; end if;
    -- `tags <> '{}'` is the condition of the index of tags.
    row_ids := row_ids || array(
      select ctid
      from goethe.waiting w
      where w.tags <> '{}' and w.tags @> wanted
      limit count_max);
    if cardinality(row_ids) >= count_max then return null; end if;
  end loop;
  return row_ids;
end $$;

-- The events that `remove_waiting` looks at next: all that it could find, or a page in the order of
-- their names. { after } is the [topic, key] at which the page before has ended.
create function goethe.waiting_to_remove(request jsonb, count_max int) returns setof goethe.waiting
language plpgsql stable as $$
declare
  wanted jsonb := request->'search';
  first_topic text := coalesce(wanted->'topics'->>0, wanted->>'prefix');
  last_topic text := coalesce(wanted->'topics'->>0, goethe.prefix_end(wanted->>'prefix'));
  row_ids tid[] := case
    when request->'after'->>0 is null then goethe.few_tagged_waiting(wanted, count_max)
  end;
begin
  if row_ids is not null then
    return query
      select *
      from goethe.waiting w
      where ctid = any (row_ids);
  else
    return query
      select *
      from goethe.waiting w
      where (w.topic, w.key)
          > (coalesce(request->'after'->>0, first_topic), coalesce(request->'after'->>1, ''))
        and w.topic <= last_topic
      order by w.topic, w.key
      limit count_max;
  end if;
end $$;

-- One step of a redaction or a deletion. It looks at the next { limit } events of the { search }'s
-- topic or prefix behind the name { after }, and removes those that match, unless { dryRun }. With
-- { throughMs }, it spares those that were scheduled later. Answers { count, after }; `after` is
-- null at the end.
create function goethe.remove_waiting(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  wanted jsonb := request->'search';
  count_max int := request->>'limit';
  seen record;
  seen_count int := 0;
  names jsonb[] := '{}';
  name jsonb;
  count int := 0;
begin
  for seen in
    select
      w.topic,
      w.key,
      goethe.finds_waiting(wanted, w)
        and (w.scheduled_ms > (request->>'throughMs')::bigint) is not true as is_found
    from goethe.waiting_to_remove(request, count_max) w
  loop
    seen_count := seen_count + 1;
    name := jsonb_build_array(seen.topic, seen.key);
    if seen.is_found then names := array_append(names, name); end if;
  end loop;

  if (request->'dryRun')::boolean then
    count := cardinality(names);
  elsif cardinality(names) > 0 then
    perform goethe.lock_log();
    perform goethe.note_change();
    for n in 1 .. cardinality(names) loop
      -- The event may have been appended or replaced meanwhile.
      delete from goethe.waiting w
      where w.topic = names[n]->>0 and w.key = names[n]->>1 and goethe.finds_waiting(wanted, w);
      count := count + found::int;
    end loop;
  end if;
  return jsonb_build_object(
    'count', count, 'after', case when seen_count = count_max then name end);
end $$;

-- Removes all scheduled events of a topic, and returns their number. The caller holds the log's
-- lock.
create function goethe.delete_waiting(of_topic text) returns int language plpgsql as $$
declare
  count int;
begin
  delete from goethe.waiting w
  where w.topic = of_topic;
  get diagnostics count = row_count;
  if count > 0 then perform goethe.note_change(); end if;
  return count;
end $$;
