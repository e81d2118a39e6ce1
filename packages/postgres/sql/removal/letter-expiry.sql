-- Removes the dead letters at the start of a `TOPIC/dead-letters` that has no retention of its own.
-- letter-expiry.ts in core has the same rule.
--
-- No letter goes before its original. Then a finished one goes at once. An open one has the hold of
-- its consumer, and goes only for the age of its original or for the limit of bytes. A letter from
-- before the upgrade from release 0.14 goes no sooner than it did there: only for its own age, or
-- for the limit of bytes.

-- Whether a consumer holds its open dead letter of an event. Bounded holds keep only those of the
-- events after `bound_id`.
create function goethe.holds_letter(l goethe.letters, origin_id bigint, bound_id bigint)
returns boolean language plpgsql stable as $$
declare
  owner goethe.cursors := goethe.owner_of(l.consumer, l.consumer_topics, l.origin_topic);
begin
  return coalesce(owner.hold or (owner.bounded_hold and origin_id > bound_id), false);
end $$;

-- A consumer that has yet to handle a retried dead letter in a topic, or that holds an open one.
create function goethe.letter_holder(of_topic text, bound_id bigint) returns text
language plpgsql stable as $$
begin
  return coalesce(
    goethe.replay_holder(of_topic),
    (select l.consumer
     from goethe.letters l,
       lateral (
         select origin_ids[1] as origin_id, goethe.is_redacted(stored) as is_redacted
         from goethe.stored_events stored
         where stored.id = l.id
         offset 0) e
     where l.topic = of_topic
       and not l.is_settled
       and not e.is_redacted
       and goethe.holds_letter(l, e.origin_id, bound_id)
     limit 1));
end $$;

-- Whether an event is too old for a request of `trim`. `at` is its time as ISO text if it is out of
-- order. Such texts sort like their times, and no value from an import can make that fail.
create function goethe.is_too_old(id bigint, at text, request jsonb) returns boolean
language sql stable as $$
  select coalesce(bool_or(id <= last_id and case
    when at is null then id <= last_time
    else last_time > 0 and at collate "C" <= to_char(
      to_timestamp(last_time / 1000000 / 1000.0) at time zone 'UTC',
      'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
  end), false)
  from (
    values
      (case when jsonb_exists(request, 'byTime') then id else (request->>'throughId')::bigint end,
        (request->>'throughId')::bigint),
      ((request->>'lateId')::bigint, (request->>'lateTime')::bigint)) bounds (last_id, last_time)
$$;

-- The id through which a request of `trim` may remove the dead letters of { lettersOf }. It looks
-- at `count_max` of them. { letterBytes } is the limit of bytes.
create function goethe.last_expired_letter(t goethe.topics, request jsonb, count_max int)
returns bigint language plpgsql stable as $$
declare
  source goethe.topics := (select s from goethe.topics s where s.topic = request->>'lettersOf');
  -- Core's limits.ts lets an id be a minute ahead. Null means that release 0.14 still runs.
  last_earlier_id bigint := (
    select case when upgraded_at = 0 then 0 else upgraded_at + 60 * 1000000000::bigint end
    from goethe.retention_clock);
  bound_id bigint := coalesce(
    (request->>'holdBoundId')::bigint, goethe.hold_bound_at(goethe.now(request)));
  bytes_left bigint := (goethe.topic_end(t.topic, goethe.last_id())).bytes - t.trimmed_bytes;
  through bigint := t.trimmed_id;
  e record;
  l goethe.letters;
  is_deleted boolean;
  is_earlier boolean;
  is_beyond_bytes boolean;
  is_expired boolean;
begin
  if t.retention is not null then return through; end if;
  for e in
    select id, origin_topics[1] as origin_topic, origin_ids[1] as origin_id, metadata,
      octet_length(payload) as size, goethe.is_redacted(stored) as is_redacted
    from goethe.stored_events stored
    where topic = any (array[t.topic]) and id > t.trimmed_id
    order by topic, id
    limit count_max
  loop
    -- Release 0.14 has let programs keep other events under that name.
    exit when e.origin_topic is distinct from request->>'lettersOf';
    is_deleted := source.topic is null or e.origin_id < source.first_id;
    exit when not is_deleted and e.origin_id > source.trimmed_id;
    bytes_left := bytes_left - greatest(e.size, 1);
    is_beyond_bytes := coalesce(bytes_left >= (request->>'letterBytes')::bigint, false);
    is_earlier := coalesce(e.id <= last_earlier_id, true) and not (is_deleted and e.is_redacted);
    select * into l
    from goethe.letters
    where topic = t.topic and id = e.id;
    if is_earlier or not (l.is_settled or e.is_redacted) then
      is_expired := is_beyond_bytes or case
        when is_earlier then goethe.is_too_old(e.id, null, request)
        else goethe.is_too_old(e.origin_id, goethe.origin_time(e.metadata), request)
      end;
      exit when not is_expired;
      exit when not (l.is_settled or e.is_redacted)
        and goethe.holds_letter(
          l, e.origin_id, case when is_beyond_bytes then e.origin_id else bound_id end);
    end if;
    through := e.id;
  end loop;
  return through;
end $$;

-- The retention of a topic, or else that of the topic of which it is a part.
create function goethe.limits_of(of_topic text) returns jsonb language plpgsql stable as $$
declare
  own jsonb := goethe.retention_of(of_topic);
begin
  if own is not null or right(of_topic, 13) <> '/dead-letters' then return own; end if;
  return goethe.limits_of(left(of_topic, -13));
end $$;

-- Looks at the first letter of up to { limit } dead-letter topics { after } a name. Answers the
-- { topics } in which it may go by { dueBy }, and the next { after }, which is null at the end.
create function goethe.due_letters(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  due_by bigint := request->>'dueBy';
  after text collate "C" := request->>'after';
  source text;
  t goethe.topics;
  limits jsonb;
  due jsonb[] := '{}';
begin
  if goethe.is_importing() then return '{"topics": [], "after": null}'; end if;
  for n in 1 .. (request->>'limit')::int loop
    select topic, origin_topic
    into after, source
    from goethe.letters
    where topic > after
    order by topic, id
    limit 1;
    exit when not found;
    continue when right(after, 13) <> '/dead-letters';
    t := (select x from goethe.topics x where x.topic = after);
    limits := goethe.limits_of(source);
    continue when t.trimmed_id = goethe.last_expired_letter(
      t,
      request || jsonb_build_object(
        'lettersOf', source,
        'letterBytes', limits->'bytes',
        'lateId', due_by,
        'lateTime',
          greatest(due_by - (limits->>'ageMs')::numeric * 1000000, 0)::bigint),
      1);
    due := due || jsonb_build_object('topic', after, 'source', source, 'limits', limits);
  end loop;
  return jsonb_build_object('topics', due, 'after', after);
end $$;
