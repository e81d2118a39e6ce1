-- The `unless` of a scheduled event would not find an event that a trim has removed. So each step
-- of a trim or a deletion drops the scheduled events that its events prevent. The log would skip
-- each of their occurrences anyway. A plain deletion keeps the recurring events; see
-- prevented-events.ts in core.
--
-- An event prevents a scheduled event if it matches its `unless`, the condition. The table
-- `waiting` has the scheduled events, and their column `search` the condition. `conflict` finds the
-- first event between two ids that matches one.

-- Whether any scheduled event has a condition.
create function goethe.has_conditions() returns boolean language plpgsql stable as $$
begin
  -- The order keeps the planner from a scan of all scheduled events. It is the expression of the
  -- index `waiting_conditions`: a tag that every event has which breaks the condition, or '' if
  -- there is no such tag.
  perform
  from goethe.waiting
  where search is not null
  order by (case
    when jsonb_path_match(search, '$.items[*].tags[0] != $.items[0].tags[0]')
      or jsonb_array_length(jsonb_path_query_array(search, '$.items[*].tags[0]'))
        < jsonb_array_length(jsonb_path_query_array(search, '$.items[*]'))
      then ''
    else coalesce(search->'tags'->>0, search->'items'->0->'tags'->>0, '')
  end) collate "C"
  limit 1;
  return found;
end $$;

-- The scheduled events whose condition finds an event in a range of a topic, each as
-- { topic, key, number }. The range must lie within one step.
create function goethe.find_prevented(of_topic text, after_id bigint, through_id bigint)
returns jsonb language plpgsql stable as $$
begin
  if (after_id < through_id) is not true then return '[]'; end if;
  return (
    select coalesce(
      jsonb_agg(jsonb_build_object('topic', w.topic, 'key', w.key, 'number', w.number)), '[]')
    from (
        select unnest(e.tags)
        from goethe.stored_events e
        where e.topic = any (array[of_topic]) and e.id > after_id and e.id <= through_id
        union
        select '') labels (tag),
      -- `offset 0` makes the planner look up each tag by itself, and ask the condition last.
      lateral (
        select *
        from goethe.waiting
        where search is not null
          -- This is the expression of the index again.
          and (case
            when jsonb_path_match(search, '$.items[*].tags[0] != $.items[0].tags[0]')
              or jsonb_array_length(jsonb_path_query_array(search, '$.items[*].tags[0]'))
                < jsonb_array_length(jsonb_path_query_array(search, '$.items[*]'))
              then ''
            else coalesce(search->'tags'->>0, search->'items'->0->'tags'->>0, '')
          end) collate "C" = labels.tag
          and (jsonb_exists(search->'topics', of_topic) or starts_with(of_topic, search->>'prefix'))
        offset 0) w
    where goethe.conflict(w.search, greatest(w.after, after_id), through_id) is not null
      -- The range also has events of the condition's other topics, and those stay.
      and goethe.conflict(
        (w.search - 'prefix') || jsonb_build_object('topics', array[of_topic]),
        greatest(w.after, after_id),
        through_id) is not null);
end $$;

-- Searches for a step that ends at `through_id`, before the log's lock. Returns the { events } that
-- `find_prevented` has found up to { throughId }, or null if no scheduled event has a condition.
create function goethe.search_prevented(t goethe.topics, through_id bigint) returns jsonb
language plpgsql stable as $$
begin
  if not goethe.has_conditions() then return null; end if;
  return jsonb_build_object(
    'throughId', coalesce(through_id, 0),
    'events', goethe.find_prevented(t.topic, t.trimmed_id, through_id));
end $$;

-- As `search_prevented`, for the next step of a trim.
create function goethe.prepare_prevented(request jsonb) returns jsonb language plpgsql stable as $$
declare
  t goethe.topics;
begin
  if not goethe.has_conditions() then return null; end if;
  select * into t
  from goethe.topics
  where topic = request->>'topic';
  if not found then return null; end if;
  return goethe.search_prevented(t, (goethe.requested_step(t, request)).end_id);
end $$;

-- Drops the events that `search_prevented` has found, except the recurring ones with
-- { keepsRecurring }. The caller holds the log's lock, and then removes the topic's events up to
-- `end_id`.
create function goethe.drop_prevented(t goethe.topics, end_id bigint, prepared jsonb) returns void
language plpgsql as $$
declare
  events jsonb := prepared->'events';
  dropped_hash numeric;
begin
  -- The first condition may have come since the search.
  if events is null and not goethe.has_conditions() then return; end if;
  -- Appends or another trim may have moved the end of the step since the search.
  events := coalesce(events, '[]') || goethe.find_prevented(
    t.topic, greatest((prepared->>'throughId')::bigint, t.trimmed_id), end_id);
  if events = '[]' then return; end if;
  with dropped as (
    delete from goethe.waiting w
    where w.ctid = any (array(
      select unlocked.ctid
      from jsonb_to_recordset(events) as listed (topic text, key text, number bigint),
        -- A locked row belongs to a transaction that replaces or removes it. All appends would wait
        -- with this step.
        lateral (
          select x.ctid
          from goethe.waiting x
          where x.topic = listed.topic and x.key = listed.key and x.number = listed.number
            and (x.recurrence is null or prepared->'keepsRecurring' is null)
          for update skip locked) unlocked))
    returning goethe.hash_of_waiting(w) as hash)
  select sum(hash)
  into dropped_hash
  from dropped;
  -- The retention of a standby must not count as a change that keeps the next backup out.
  update goethe.imports
  set records_hash = records_hash - dropped_hash
  where dropped_hash is not null;
end $$;
