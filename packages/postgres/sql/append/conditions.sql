-- Checks what can keep an append from storing its events: its conditions `expect` and `unless`, its
-- idempotency key and its producer's sequence. These functions only decide. The process turns a
-- refusal into an error, or into the receipts of a repeated append; see outcomes.ts.
--
-- A part is what one append adds to one topic, with its conditions. An `appendAll` has several
-- parts, and stores all of them or none. `p` is the part at hand.

-- Whether the last event of a topic breaks one of the three forms of `expect`. Its id and its
-- sequence are 0 if the topic has had no event. PostgreSQL inlines this function.
create function goethe.breaks_expect(p goethe.part, end_id bigint, end_sequence bigint)
returns boolean language sql immutable as $$
  select (
    p.last_sequence <> end_sequence
    or p.last_id <> end_id
    or (end_sequence = 0 and (p.must_exist or p.last_id is not null))) is true
$$;

-- Whether an `unless` needs all events, and may lack some. Its { unlimited } are topics that must
-- have no retention. With { untrimmed }, none of its topics may lack its first event.
create function goethe.is_incomplete(unless jsonb) returns boolean language plpgsql stable as $$
begin
  if unless->'untrimmed' is not null then return goethe.trimmed_topic(unless) is not null; end if;
  for n in 0 .. coalesce(jsonb_array_length(unless->'unlimited'), 0) - 1 loop
    if goethe.has_limit(goethe.retention_of(unless->'unlimited'->>n)) then return true; end if;
  end loop;
  return false;
end $$;

-- The first event that matches the search of an `unless`, and so makes its append fail, as
-- [id, topic, type]. It looks at the ids above `after` and up to `through`.
create function goethe.conflict(search jsonb, after bigint, through bigint)
returns jsonb language plpgsql stable as $$
begin
  -- Most conditions have a tag without any newer event. One look into its index is much cheaper
  -- than a search.
  if search->'tags' is not null then
    perform
    from goethe.tags t
    where t.tag = search->'tags'->>0 and t.id > after
    order by t.id
    limit 1;
    if not found then return null; end if;
  end if;
  return (
    select jsonb_build_array(id::text, topic, type)
    from goethe.find(search, after, through, 1));
end $$;

-- If the idempotency key of an append was used, returns the last event of that use for each part,
-- as [id, sequence, tags, whether it has the part's digest]. This answer goes into `calls`, so it
-- has no tag that a redaction removes.
create function goethe.used_keys(parts goethe.part[])
returns jsonb language plpgsql stable as $$
declare
  p goethe.part;
  use jsonb;
  uses jsonb[] := '{}';
  is_used boolean := false;
begin
  foreach p in array parts loop
    use := (
      select jsonb_build_array(
        e.id::text,
        e.sequence,
        -- The hidden tags of a key sort before chr(3), with which the tag of a digest begins.
        array(select tag from unnest(e.tags) tag where tag < chr(3)),
        (select tag = p.digest from unnest(e.tags) tag where starts_with(tag, chr(3))))
      from goethe.stored_events e
      where e.id = (
        select t.id
        from goethe.tags t
        where t.tag = p.key
        order by t.id
        limit 1));
    uses := uses || use;
    is_used := is_used or use is not null;
  end loop;
  return case when is_used then jsonb_build_object('keys', uses) end;
end $$;

-- Checks that each part has its producer's next sequence. If one does not, it returns two things
-- for each part: the producer's last sequence, and the stored result for the part's sequence. The
-- process then tells a repetition from an error.
create function goethe.used_sequences(parts goethe.part[])
returns jsonb language plpgsql stable as $$
declare
  p goethe.part;
  last bigint;
  lasts bigint[] := '{}';
  is_new boolean := true;
begin
  foreach p in array parts loop
    last := (
      select r.sequence
      from goethe.producers r
      where r.topic = p.topic and r.producer = p.producer
      order by r.sequence desc
      limit 1);
    lasts := lasts || last;
    -- `follows` is the sequence of the same producer in an earlier part. A new producer may begin
    -- with any sequence.
    is_new := is_new and coalesce(p.producer_sequence = coalesce(p.follows, last) + 1, true);
  end loop;
  if is_new then return null; end if;
  return (
    select jsonb_build_object('producers', jsonb_agg(
      jsonb_build_array(lasts[n], (
        select jsonb_build_array(r.first_id::text, r.first_sequence, r.count)
        from goethe.producers r
        where r.topic = (parts[n]).topic
          and r.producer = (parts[n]).producer
          and r.sequence = (parts[n]).producer_sequence))
      order by n))
    from generate_subscripts(parts, 1) n);
end $$;

-- The outcome of an append that stores nothing, or null if it may go ahead. `known` has the
-- conflict of each part among the events up to `known_id`. An outcome counts its `part` from 0.
create function goethe.refusal(
  parts goethe.part[], known jsonb[], known_id bigint, last_id bigint, now bigint, time_max bigint)
returns jsonb language plpgsql stable as $$
declare
  p goethe.part;
  head record;
  outcome jsonb;
begin
  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    if p.time > time_max then return jsonb_build_object('part', n - 1, 'now', now::text); end if;
    if p.key is not null and outcome is null then
      -- The JSON value 'null' notes that the keys have been looked up, and are unused.
      outcome := coalesce(goethe.used_keys(parts), 'null');
    end if;
  end loop;
  if p.producer is not null then outcome := goethe.used_sequences(parts); end if;
  if outcome <> 'null' then return outcome; end if;

  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.last_sequence is null and p.last_id is null and p.must_exist is null;
    head := goethe.topic_end(p.topic, last_id);
    if goethe.breaks_expect(p, head.id, head.sequence) then
      return jsonb_build_object(
        'part', n - 1, 'end', jsonb_build_array(head.id::text, head.sequence));
    end if;
  end loop;

  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.unless is null;
    if goethe.is_incomplete(p.unless) then
      return jsonb_build_object('part', n - 1, 'incomplete', true);
    end if;
    -- With `must_outlast`, a deletion of the topic since `after` is a conflict too.
    if p.must_outlast then
      perform
      from goethe.removals r
      where r.topic = p.topic
        and r.deleted_at_id >= p.after
        and (select t.first_id from goethe.topics t where t.topic = p.topic) > p.after;
      if found then return jsonb_build_object('part', n - 1, 'deleted', true); end if;
    end if;
    outcome := known[n];
    if outcome is null and last_id > known_id then
      outcome := goethe.conflict(p.unless, greatest(p.after, known_id), last_id);
    end if;
    if outcome is not null then
      return jsonb_build_object('part', n - 1, 'conflict', outcome);
    end if;
  end loop;
  return null;
end $$;
