-- Skips the events whose own keys are in use. The caller holds the log's lock alone, so it sees
-- each use, and no pending event has a key that it misses.
--
-- The last two tags of such an event are its key and its digest. They are the tags of an
-- idempotency key; see core's part-keys.ts. This file does what core's event-keys.ts does.
--
-- A part is what one append adds to one topic, with its conditions. An `appendAll` has several
-- parts. `p` is the part at hand.
--
-- An event is [type, tags, metadata, offset, length], with tabs between its tags. Its offset in
-- `payloads` counts from the `shift` of its part.

-- Looks up all keys in one query. `are_new` has an element for each event with a key. `refusal` is
-- the outcome { part, event, key } for the first event whose key stands for other content.
create function goethe.judge_keys(parts goethe.part[], out are_new boolean[], out refusal jsonb)
language plpgsql stable as $$
declare
  other int[];
begin
  select
    array_agg(stored is null and is_first order by part, n),
    min(array[part, n]) filter (where case
      -- `stored` has the tags of the first stored event with this key. The last of them begins with
      -- chr(3) if it is a digest, and with chr(2) if it is the shape of an append.
      when stored is null then digest <> first_digest
      when ascii(stored[cardinality(stored)]) = 3 then digest <> stored[cardinality(stored)]
      -- A redaction has taken the digest. The tag of a shape tells of an append of several events.
      else ascii(stored[cardinality(stored)]) = 2 end)
  into are_new, other
  from (
    select part, n, digest,
      row_number() over of_key = 1 as is_first,
      first_value(digest) over of_key as first_digest,
      (select goethe.without_time(e.tags)
        from goethe.stored_events e
        where e.id = (select t.id from goethe.tags t where t.tag = given.key order by t.id limit 1))
        as stored
    from (
      select p.ordinality::int as part, n::int,
        split_part(e->>1, E'\t', -2) collate "C" as key,
        split_part(e->>1, E'\t', -1) collate "C" as digest
      from unnest(parts) with ordinality p,
        jsonb_array_elements(p.events) with ordinality as list (e, n)
      where p.has_keys) given
    window of_key as (partition by key order by part, n rows unbounded preceding)
    offset 0) judged;
  if other is null then return; end if;
  refusal := jsonb_build_object(
    'part', other[1] - 1,
    'event', other[2] - 1,
    'key', (parts[other[1]]).given_keys->(other[2] - 1));
end $$;

-- The parts with only their new events, and the payloads of these events. The `shift` of such a
-- part no longer serves its `changes`.
create function goethe.new_events_of(
  parts goethe.part[], payloads bytea, are_new boolean[],
  out new_parts goethe.part[], out new_payloads bytea)
language plpgsql stable as $$
declare
  p goethe.part;
  keys_seen int := 0;
  event jsonb;
  events jsonb[];
  pieces bytea[] := '{}';
  bytes_before int := 0;
  own_bytes int;
begin
  foreach p in array parts loop
    events := '{}';
    own_bytes := 0;
    for n in 0 .. jsonb_array_length(p.events) - 1 loop
      if p.has_keys then
        keys_seen := keys_seen + 1;
        continue when not are_new[keys_seen];
      end if;
      -- The fields 3 and 4 of an event are the offset and the length of its payload.
      event := p.events->n;
      pieces := array_append(
        pieces, substr(payloads, p.shift + (event->3)::int + 1, (event->4)::int));
      events := array_append(events, jsonb_set(event, '{3}', to_jsonb(own_bytes)));
      own_bytes := own_bytes + (event->4)::int;
    end loop;
    p.events := to_jsonb(events);
    p.shift := bytes_before;
    bytes_before := bytes_before + own_bytes;
    new_parts := array_append(new_parts, p);
  end loop;
  new_payloads := (select coalesce(string_agg(piece, ''), '') from unnest(pieces) piece);
end $$;

-- The range of a part with keys, whose new `events` have got the range `stored`. It also has their
-- bytes, which the process cannot know. Without events, it is the end of the topic at the id
-- `through`, so a caller who waits for it also waits for the skipped events.
create function goethe.keyed_range(topic text, events jsonb, stored jsonb, through bigint)
returns jsonb language plpgsql stable as $$
declare
  head record;
begin
  if events <> '[]' then
    return stored || to_jsonb((events->-1->3)::int + (events->-1->4)::int);
  end if;
  head := goethe.topic_end(topic, through);
  return jsonb_build_array(head.id::text, head.sequence, 0, 0);
end $$;

-- Does what `store_dated` does, for a batch of plain parts of which some have keys. Returns null,
-- and stores nothing, if a key stands for other content.
create function goethe.store_keyed(batch goethe.pending, last_id bigint)
returns jsonb[] language plpgsql as $$
declare
  parts goethe.part[] := array(
    select x
    from jsonb_populate_recordset(null::goethe.part, batch.parts) x);
  judged record := goethe.judge_keys(parts);
  rest record;
  p goethe.part;
  stored jsonb[];
  n int := 0;
  ranges jsonb[] := '{}';
begin
  if judged.refusal is not null then return null; end if;
  if false = any (judged.are_new) then
    rest := goethe.new_events_of(parts, batch.payloads, judged.are_new);
    parts := rest.new_parts;
    batch.payloads := rest.new_payloads;
    batch.parts := (
      select jsonb_agg(jsonb_build_object(
        'topic', own.topic, 'events', own.events, 'shift', own.shift, 'time', own.time))
      from unnest(parts) own
      where own.events <> '[]');
  end if;
  if batch.parts is not null then stored := goethe.store_dated(batch, last_id); end if;
  foreach p in array parts loop
    if p.events <> '[]' then
      n := n + 1;
      -- A range is [first id, first sequence, count].
      last_id := (stored[n]->>0)::bigint + (stored[n]->2)::int - 1;
    end if;
    ranges := ranges || case
      when p.has_keys then goethe.keyed_range(p.topic, p.events, stored[n], last_id)
      else stored[n] end;
  end loop;
  return ranges;
end $$;
