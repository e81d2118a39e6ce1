-- Reads pages of events, finds the positions at which reads begin, and answers the poll with which
-- a process learns of new events. `read` leaves the choice of an index to search.sql, and the order
-- of time to periods.sql. Each function here sees events only up to the last mark, which is the id
-- up to which they are durable.
--
-- `with fixed plans` is a macro for settings that give each statement one plan; see sql/README.md.

-- One page of events for each request, all from one snapshot.
--
-- `lines` has a line for each event (see `line_of`), and `payloads` their payloads in base64. The
-- page ends with the event that reaches `bytes_max`. `removal` is the number of the log's last
-- removal. A reader passes it to its later pages, and `is_torn` then tells whether a removal has
-- taken events that the reader has not reached. A reader that must get all events also passes
-- `checked`: the `removal` of its last page, and the id up to which it has got them. Trims then do
-- not count as such a removal. Instead, `is_torn` ends with a JSON array of the later trims that
-- reach into the rest of the read, each with its topic, its first id and its last id.
--
-- The order of time is that of the ids, unless the topics have events out of order. So the first
-- page of a read by time is an ordinary request, with the two sort keys that bound its `period`
-- (time-tags.sql). Only if the topics have such events, the log goes by these keys, and `through`
-- begins with 'time:'. The later pages then pass that id as their `time_mark`, so all of them show
-- one moment. Two equal keys make the request a question: it gets its page only from topics that
-- are in order. If a period reaches back to 1970, `early_period` replaces it, because version 7 of
-- the schema would fail on earlier keys. `floors` asks to leave out the events that exceed the age
-- of their topic's retention; see age-floors.sql.
create function goethe.read(requests jsonb)
returns table (lines text, payloads text, bytes text, through text, removal text, is_torn text)
language plpgsql stable with fixed plans as $$
declare
  mark bigint := goethe.last_mark();
  asked record;
  s goethe.search;
  is_by_time boolean;
begin
  removal := coalesce((select number from goethe.removals order by number desc limit 1), 0);
  for asked in
    select *
    from jsonb_to_recordset(requests) as (
      search jsonb, after bigint, through bigint, count_max int, bytes_max int, backwards boolean,
      removal bigint, period numeric[], early_period numeric[], time_mark bigint, floors jsonb,
      checked bigint[])
  loop
    asked.search := goethe.search_of_read(asked.search);
    asked.through := least(asked.through, mark);
    -- A plain `through` is the column of the result.
    through := asked.through;
    is_by_time := asked.period is not null
      and (asked.time_mark is not null or goethe.has_times(asked.search));
    -- PostgreSQL would set up both searches if they shared a statement.
    if is_by_time then
      if asked.period[1] = 0 and asked.early_period is null then
        perform goethe.refuse_early_times(asked.search);
      end if;
      asked.period := coalesce(asked.early_period, asked.period);
      asked.through := least(asked.time_mark, mark);
      through := 'time:' || asked.through;
      select string_agg(line, E'\n'), encode(string_agg(payload, ''), 'base64'), sum(size)
      into lines, payloads, bytes
      from (
        select
          goethe.line_of(e) as line,
          e.payload,
          goethe.size_of(e) as size,
          sum(goethe.size_of(e)) over (rows unbounded preceding) as bytes_through
        from goethe.find_above_floors(
          asked.search, asked.period[1], asked.period[2], asked.through, asked.count_max,
          asked.backwards, coalesce(asked.floors, '{}')) e) page
      where bytes_through - size < asked.bytes_max;
    else
      select string_agg(line, E'\n'), encode(string_agg(payload, ''), 'base64'), sum(size)
      into lines, payloads, bytes
      from (
        select *, sum(size) over (rows unbounded preceding) - size as bytes_before
        from (
          select goethe.line_of(e) as line, e.payload, goethe.size_of(e) as size
          from goethe.find(
            asked.search, asked.after, asked.through, asked.count_max,
            asked.backwards) e) events) page
      where bytes_before < asked.bytes_max;
    end if;
    is_torn := null;
    if asked.removal < removal::bigint then
      -- `removals` has a row for each topic. Each of its `trims` is [number, first id, last id].
      -- Only a removal since the reader's first page can have taken events that it has yet to read.
      s := jsonb_populate_record(null::goethe.search, asked.search);
      is_torn := (
        select 'yes'
        from goethe.removals removed
        where removed.number > asked.removal
          and removed.removed_id > asked.after
          and goethe.has_topic(s, removed.topic)
          -- The last removal is no trim, or a trim has reached into the read.
          and (removed.number is distinct from removed.trims[array_length(removed.trims, 1)][1]
            or (asked.checked is null and exists (
              select
              from generate_subscripts(removed.trims, 1) i
              where removed.trims[i][1] > asked.removal and removed.trims[i][2] <= asked.through)))
        limit 1);
    end if;
    if asked.checked[1] < removal::bigint then
      s := jsonb_populate_record(null::goethe.search, asked.search);
      is_torn := nullif(concat(is_torn, (
        select jsonb_agg(
          array[removed.topic, removed.trims[i][2]::text, removed.trims[i][3]::text] order by i)
        from goethe.removals removed, generate_subscripts(removed.trims, 1) i
        where removed.number > asked.checked[1]
          and removed.removed_id > asked.checked[2]
          and goethe.has_topic(s, removed.topic)
          and removed.trims[i][1] > asked.checked[1]
          and removed.trims[i][2] <= asked.through)), '');
    end if;
    return next;
  end loop;
end $$;

-- The first event of a topic with this sequence or a higher one, up to an id. Both results are null
-- if there is none. Sequences ascend with ids, so a binary search saves each append the cost of one
-- more index.
create function goethe.event_at(
  of_topic text, wanted bigint, through bigint,
  out id bigint, out sequence bigint
) language plpgsql stable as $$
declare
  high record := goethe.topic_end(of_topic, through);
  middle record;
  middle_id bigint;
  high_id bigint := high.id;
begin
  if wanted > high.sequence then return; end if;
  select e.id, e.sequence
  into id, sequence
  from goethe.stored_events e
  where (e.topic, e.id) > (of_topic, 0) and (e.topic, e.id) <= (of_topic, through)
  order by e.topic, e.id
  limit 1;
  -- The wanted event is between `id` and `high_id`.
  while wanted - sequence > 100 loop
    middle_id := id + (high_id - id) / 2;
    select e.id, e.sequence
    into middle
    from goethe.stored_events e
    where (e.topic, e.id) > (of_topic, middle_id) and e.topic <= of_topic
    order by e.topic, e.id
    limit 1;
    if middle.sequence > wanted then
      high_id := middle_id;
    else
      id := middle.id;
      sequence := middle.sequence;
    end if;
  end loop;
  if sequence < wanted then
    -- The last 100 events or fewer cost less than further steps of the search.
    select e.id, e.sequence
    into id, sequence
    from goethe.stored_events e
    where (e.topic, e.id) > (of_topic, event_at.id) and e.topic <= of_topic
    order by e.topic, e.id
    offset wanted - event_at.sequence - 1
    limit 1;
  end if;
end $$;

-- Answers { id, sequence } of `event_at` for { topic, sequence }, with the topic's last sequence
-- and the last mark.
create function goethe.find_sequence(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  mark bigint := goethe.last_mark();
  event record := goethe.event_at(request->>'topic', (request->>'sequence')::bigint, mark);
begin
  return jsonb_build_object(
    'id', event.id::text,
    'sequence', event.sequence,
    'mark', mark::text,
    'lastSequence', (goethe.topic_end(request->>'topic', mark)).sequence);
end $$;

-- Whether the log has topics, all of which began at or after { id }.
create function goethe.began_after(request jsonb) returns jsonb language sql stable as $$
  select to_jsonb(coalesce(min(first_id) >= (request->>'id')::bigint, false))
  from goethe.topics
$$;

-- What the poll of a process wants to know: the last mark, the last id, the number of the last
-- change without an event, and when the first scheduled event is due. `topics` are those with
-- events above { after }; null if there are too many events to look at. Pending events raise the
-- last id, so that a process takes them for events without a mark, and asks for their ids.
create function goethe.news(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  mark bigint := goethe.last_mark();
  after bigint := request->>'after';
  topics text[];
begin
  if after < mark then
    -- This looks at up to 2,000 events.
    select case when count(*) < 2000 then coalesce(array_agg(distinct topic), '{}') end
    into topics
    from (
      select e.topic
      from goethe.stored_events e
      where e.id > after and e.id <= mark
      order by e.id
      limit 2000) recent;
  end if;
  return jsonb_build_object(
    'mark', mark::text,
    'lastId', (goethe.last_id() + goethe.has_pending()::int)::text,
    'change', goethe.last_change(),
    'topics', topics,
    'dueInMs', goethe.due_in_ms(request));
end $$;
