-- `inheritProgress`: a consumer with new topics continues from the cursors that its name has with
-- other topics. Those cursors are the sources, and its own is the target. The parameters `heir` and
-- `heir_query` are the target and its query.
--
-- The target reads from the first event that one of these sources has not finished, and skips what
-- they have finished. `cursors.sources` has the `last_use` of each source at that time, so the
-- target inherits again only after a source was used again. `cursors.start_id` is where a cursor
-- began that had nothing to inherit. `cursors.kept_end` is the last id at the time when a target
-- with `from: 'end'` first had to wait.
--
-- The target asks `was_finished` for each event of a backlog. So each row of `inherited` lists only
-- a few open events, and an index finds the rows whose range has an id. A row stands for the events
-- after `after_id` and up to `through_id` that are not in `open_ids`, and whose topic belongs to
-- each name in `within` and to none in `outside`. A row whose `after_id`, `through_id` and only
-- open id are equal stands for no event, and notes a begun job; see `note_begun_jobs`.
--
-- `updated_at` is 0 until a cursor has a position. cursor-topics.sql explains the names for topics.
--
-- The `team` of a cursor is the session that all its workers share. A worker with another one is
-- fenced.
--
-- A managed cursor belongs to a workflow journal or to a projection, and takes no part in this. A
-- router is the consumer with which a journal watches a topic. Nothing proves that a cursor is one,
-- so the log only knows that it may be. `last_mark` is the last id that readers see.

-- The expression of that index, so a change of this function needs a step that builds the index
-- again. GiST cannot index the cursor's number by itself, so each cursor has its own stretch of
-- numbers. 1e19 is above each id.
create function goethe.id_range(of_cursor bigint, first_id bigint, last_id bigint) returns numrange
language sql immutable as $$
  select numrange(of_cursor * 1e19 + least(first_id, last_id), of_cursor * 1e19 + last_id, '[]')
$$;

-- Whether a source of the cursor has finished an event.
create function goethe.was_finished(by_cursor bigint, topic text, id bigint) returns boolean
language plpgsql stable as $$
begin
  if by_cursor is null then return false; end if;
  return exists (
    select
    from goethe.inherited i
    where goethe.id_range(i.cursor, i.after_id, i.through_id) && goethe.id_range(by_cursor, id, id)
      and id > i.after_id
      and not exists (select from unnest(i.within) topics where not goethe.reads(topics, topic))
      and not exists (select from unnest(i.outside) topics where goethe.reads(topics, topic))
      and id <> all (i.open_ids));
end $$;

-- Deletes the rows that a cursor has passed.
create function goethe.forget_inherited(c goethe.cursors) returns void language plpgsql as $$
begin
  delete from goethe.inherited
  where goethe.id_range(cursor, after_id, through_id) && goethe.id_range(c.number, 0, c.read_id)
    and through_id <= c.read_id;
end $$;

-- Splits the rows with many open events into rows that are too short for PostgreSQL to compress.
create function goethe.split_inherited(of_cursor bigint) returns void language plpgsql as $$
declare
  ids_max constant int := 200;
begin
  with long as (
    delete from goethe.inherited
    where cursor = of_cursor and cardinality(open_ids) > ids_max
    returning *)
  insert into goethe.inherited (cursor, within, outside, after_id, through_id, open_ids)
  select of_cursor, long.within, long.outside, pieces.*
  from long,
    lateral (
      -- Each piece begins behind the one before it, and the last one ends where the row did.
      select
        coalesce(lag(max(id)) over by_piece, long.after_id),
        case when lead(piece) over by_piece is null then long.through_id else max(id) end,
        array_agg(id)
      from (
        select id, (row_number() over (order by id) - 1) / ids_max as piece
        from unnest(long.open_ids) id) numbered
      group by piece
      window by_piece as (order by piece)) pieces;
end $$;

-- Whether the first name has all topics of the second one.
create function goethe.covers(topics text, others text) returns boolean language sql immutable as $$
  -- `list_in` is null for a prefix, which follows '*:'. Only a prefix can cover another one.
  select coalesce(
    (select bool_and(goethe.reads(topics, topic))
     from unnest(goethe.list_in(others)) topic),
    goethe.list_in(topics) is null and starts_with(substr(others, 3), substr(topics, 3)))
$$;

-- Whether two names have a topic in common.
create function goethe.share_topics(topics text, others text) returns boolean
language sql immutable as $$
  select goethe.covers(topics, others)
    or goethe.covers(others, topics)
    or exists (
      select
      from unnest(goethe.list_in(others)) topic
      where goethe.reads(topics, topic))
    or exists (
      select
      from unnest(goethe.list_in(topics)) topic
      where goethe.reads(others, topic))
$$;

-- The other cursors of a consumer's name that have a position and share a topic with these topics.
create function goethe.namesakes(of_topics text, of_consumer text) returns setof goethe.cursors
language plpgsql stable as $$
begin
  -- One name may have a cursor for each of very many topics, and only one of those can share a
  -- single topic. So for a single topic, this searches only the names for several, which sort from
  -- '*' to before '*;'.
  return query
    select *
    from goethe.cursors c
    where c.consumer = of_consumer
      and c.topics >= case when goethe.is_several(of_topics) then '' else '*' end
      and c.topics < case when goethe.is_several(of_topics) then goethe.prefix_end('') else '*;' end
      and c.topics <> of_topics
      and c.updated_at > 0
      and goethe.share_topics(of_topics, c.topics);
end $$;

-- Whether the target has the present progress of the source.
create function goethe.has_inherited(heir goethe.cursors, source goethe.cursors) returns boolean
language sql immutable as $$
  select coalesce((heir.sources->>source.topics)::bigint = source.last_use, false)
$$;

-- The topics of the cursors that have inherited from this one. Among the cursors of a name, a topic
-- belongs to the one that has inherited it last, and the others neither hold nor count it; see
-- ceded-topics.ts in core. Only a source with several topics can stay.
create function goethe.ceded_topics(c goethe.cursors) returns setof text
language plpgsql stable as $$
begin
  if goethe.is_several(c.topics) is not true then return; end if;
  -- Few cursors have an heir, and this costs far less than to compare the topics of each namesake.
  perform
  from goethe.cursors heir
  where heir.consumer = c.consumer and goethe.has_inherited(heir, c);
  if not found then return; end if;
  return query
    select target.topics::text collate "default"
    from goethe.namesakes(c.topics, c.consumer) target
    where goethe.has_inherited(target, c) and not goethe.has_inherited(c, target);
end $$;

create function goethe.has_ceded(c goethe.cursors, topic text) returns boolean
language plpgsql stable as $$
begin
  return exists (
    select
    from unnest(goethe.readers_of(c.consumer, topic)) target
    where goethe.has_inherited(target, c) and not goethe.has_inherited(c, target));
end $$;

-- The name of a list of the topics that are left to a cursor; null if it has ceded none.
create function goethe.topics_left(c goethe.cursors) returns text language plpgsql stable as $$
declare
  ceded text[] := array(select goethe.ceded_topics(c));
  prefix text := substr(c.topics, 3);
begin
  if ceded = '{}' then return null; end if;
  return '*::' || array_to_string(array(
    select topic
    from unnest(coalesce(
      goethe.list_in(c.topics), goethe.selected_by(prefix, goethe.topics_with(prefix, null)))) topic
    where not exists (select from unnest(ceded) topics where goethe.reads(topics, topic))), ':');
end $$;

-- The deliveries of a cursor outside the topics that are left to it. A rollback needs them.
create function goethe.count_ceded(
  c goethe.cursors, topics_left text,
  out total bigint, out waiting bigint
) language plpgsql stable as $$
begin
  total := 0;
  waiting := 0;
  if (topics_left <> c.topics) is not true then return; end if;
  select count(*), count(*) filter (where d.due_at is null)
  into total, waiting
  from goethe.deliveries d
  where d.cursor = c.number
    and not d.is_replay
    and not goethe.reads(topics_left, d.topic)
    and d.id > goethe.gone_through(d.topic);
end $$;

-- The cursors from which the consumer of a request has yet to inherit. { inheritsIfNew } is
-- { inherits } for one without a position. Otherwise a consumer only takes its progress back from
-- its own targets, as after a rollback.
create function goethe.sources_of(request jsonb) returns bigint[] language plpgsql stable as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
  inherits boolean := jsonb_exists(request, 'inherits')
    or (jsonb_exists(request, 'inheritsIfNew') and coalesce(c.updated_at, 0) = 0);
  asks boolean := jsonb_exists(request, 'inherits');
  source goethe.cursors;
  numbers bigint[] := '{}';
begin
  -- A router never asks to inherit.
  if not asks and goethe.may_be_router(request->>'topics', request->>'consumer') then
    return numbers;
  end if;
  for source in
    select other.*
    from goethe.namesakes(request->>'topics', request->>'consumer') other
    where not goethe.has_inherited(c, other)
      and not goethe.is_managed(other.topics, other.consumer)
      and not goethe.is_managed(request->>'topics', other.consumer)
      and (inherits
        or case
          when c.updated_at > 0 then goethe.has_inherited(other, c)
          else jsonb_exists(other.sources, request->>'topics')
        end)
  loop
    -- To inherit from a router would skip jobs, and to pass over the program's own cursor would
    -- repeat them.
    if not asks and goethe.may_be_router(source.topics, source.consumer) then
      raise exception 'The cursor ''%'' of ''%'' may be a router of workflows',
        source.consumer, source.topics
        using errcode = 'GT007';
    end if;
    numbers := numbers || source.number;
  end loop;
  return numbers;
end $$;

create function goethe.have_workers(numbers bigint[]) returns boolean language plpgsql stable as $$
begin
  return exists (select from unnest(numbers) number where goethe.count_workers(number) > 0);
end $$;

-- Whether a row only has `kept_end`, and is no cursor yet.
create function goethe.waits_to_inherit(c goethe.cursors) returns boolean
language sql immutable as $$
  select c.updated_at = 0 and c.kept_end is not null
$$;

-- Notes where { from } is now. The added topics of a target get events while it waits, and its
-- process may restart meanwhile.
create function goethe.keep_end(request jsonb) returns void language plpgsql as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, true);
begin
  update goethe.cursors
  set kept_end = least((request->'from'->>'id')::bigint - 1, goethe.last_mark())
  where number = c.number and updated_at = 0 and kept_end is null;
end $$;

-- Whether a target with this query may pass over events that the sources with these numbers have
-- wanted.
create function goethe.narrows_sources(heir_query jsonb, numbers bigint[]) returns boolean
language plpgsql stable as $$
begin
  return heir_query is not null
    and exists (
      select
      from goethe.cursors source
      where source.number = any (numbers)
        and (goethe.is_narrower(heir_query, source.query)
          or exists (
            select
            from goethe.deliveries d
            where d.cursor = source.number
              and not d.is_replay
              and exists (
                select
                from goethe.stored_events e
                where e.id = d.id and not goethe.matches(heir_query, e)
                offset 0))));
end $$;

-- Notes the jobs that the sources with these numbers have begun, and that the query of their target
-- leaves out. A delivery must not lie beyond `read_id`, so `add_begun_jobs` adds them later.
create function goethe.note_begun_jobs(c goethe.cursors, heir_query jsonb, numbers bigint[])
returns void language plpgsql as $$
begin
  insert into goethe.inherited (cursor, within, after_id, through_id, open_ids)
  select c.number, array[c.topics], d.id, d.id, array[d.id]
  from goethe.deliveries d,
    lateral (select * from goethe.stored_events where id = d.id offset 0) e
  where d.cursor = any (numbers)
    and not d.is_replay
    and (d.attempts > 0 or d.is_suspect or d.went_back)
    and not goethe.matches(heir_query, e);
end $$;

-- Adds deliveries for the noted jobs that the cursor has passed since `earlier_id`, and returns
-- their number. `fate_of_unwanted` then decides on them.
create function goethe.add_begun_jobs(c goethe.cursors, earlier_id bigint, out added int)
language plpgsql as $$
declare
  e goethe.stored_events;
begin
  added := 0;
  for e in
    select noted.*
    from goethe.inherited i,
      lateral (select * from goethe.stored_events where id = i.through_id offset 0) noted
    where goethe.id_range(i.cursor, i.after_id, i.through_id)
        && goethe.id_range(c.number, earlier_id, c.read_id)
      and i.after_id = i.through_id
      and i.open_ids = array[i.through_id]
      and i.through_id > earlier_id
    order by noted.id
  loop
    continue when not goethe.reads(c.topics, e.topic)
      or goethe.was_finished(c.number, e.topic, e.id);
    if not exists (select from goethe.deliveries where cursor = c.number and id = e.id) then
      perform goethe.add_delivery(c, e, false);
      added := added + 1;
    end if;
    update goethe.deliveries set went_back = true where cursor = c.number and id = e.id;
  end loop;
  -- They belong before the later events that the cursor has just read.
  if added > 0 and c.orders <> '{}' then perform goethe.renew_lanes(c); end if;
end $$;

-- Whether a cursor has begun behind an event that one of the sources with these numbers has not
-- finished.
create function goethe.has_skipped_backlog(c goethe.cursors, numbers bigint[]) returns boolean
language plpgsql stable as $$
begin
  return exists (
    select
    from goethe.cursors source,
      goethe.find(
        goethe.search_in(source.topics, null), (goethe.position_of(source)).id, c.start_id, 1)
    where source.number = any (numbers)
      and not jsonb_exists(source.sources, c.topics)
      and not jsonb_exists(c.sources, source.topics));
end $$;

-- Gives a cursor the progress of the sources with these numbers. A new target stands at its `from`.
-- The caller has the lock of all cursors, and locks the log afterwards.
create function goethe.inherit(inout c goethe.cursors, numbers bigint[], is_new boolean)
language plpgsql as $$
declare
  source goethe.cursors;
  e goethe.stored_events;
  first_id bigint;
  moved bigint[];
  finished bigint[];
begin
  if is_new then
    select min((goethe.position_of(s)).id)
    into first_id
    from goethe.cursors s
    where s.number = any (numbers);
    -- Only the added topics start at `from`.
    insert into goethe.inherited (cursor, within, outside, through_id)
    select c.number, '{}', array_agg(s.topics), c.read_id
    from goethe.cursors s
    where s.number = any (numbers);
    -- If one source has all topics of the target, none was added, and `from` does not count.
    perform
    from goethe.cursors s
    where s.number = any (numbers) and goethe.covers(s.topics, c.topics);
    if not found then first_id := least(first_id, c.read_id); end if;
    c.read_id := 0;
    c.read_sequence := 0;
    c.start_id := 0;
    c := goethe.read_through(c, first_id);
  end if;
  for source in
    select *
    from goethe.cursors
    where number = any (numbers)
  loop
    -- The target skips what the source has finished itself, and what that has inherited.
    insert into goethe.inherited (cursor, within, through_id, open_ids)
    values (c.number, array[source.topics], source.read_id, array(
      select id from goethe.deliveries where cursor = source.number and not is_replay));
    insert into goethe.inherited (cursor, within, outside, after_id, through_id, open_ids)
    select c.number, i.within || source.topics, i.outside, i.after_id, i.through_id, i.open_ids
    from goethe.inherited i
    where i.cursor = source.number;
    -- The replayed dead letters of the target's topics move to the target.
    moved := '{}';
    for e in
      select replayed.*
      from goethe.deliveries d,
        lateral (select * from goethe.stored_events where id = d.id offset 0) replayed
      where d.cursor = source.number
        and d.is_replay
        and goethe.reads(c.topics, replayed.origin_topics[1])
    loop
      moved := moved || e.id;
      perform goethe.add_delivery(c, e, true);
    end loop;
    perform goethe.drop_deliveries(source, moved);
    c.hold := c.hold or source.hold;
    c.bounded_hold := (c.bounded_hold or source.bounded_hold) and not c.hold;
    c.is_paused := c.is_paused or source.is_paused;
    c.sources := c.sources || jsonb_build_object(source.topics, source.last_use);
    -- A source stays only if it has topics that the target lacks.
    if goethe.covers(c.topics, source.topics) then
      perform goethe.drop_cursor(source);
    else
      -- A worker that was only silent must not go on beside the target.
      if source.team is not null then source.team := nextval('goethe.numbers'); end if;
      perform goethe.save_cursor(goethe.end_leases(source));
    end if;
  end loop;
  perform goethe.split_inherited(c.number);
  -- After a rollback, the cursor may have open jobs that its own target has finished meanwhile.
  finished := array(
    select id
    from goethe.deliveries d
    where d.cursor = c.number and not d.is_replay and goethe.was_finished(c.number, d.topic, d.id));
  if finished <> '{}' then c := goethe.end_leases(c); end if;
  perform goethe.drop_deliveries(c, finished);
  c.wakes := c.wakes + 1;
end $$;
