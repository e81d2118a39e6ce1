-- Finds events by topics, types and tags. Reads, conditions, consumers and redactions all search
-- with `find`.
--
-- Four indexes give events in the order of their ids: by tag, by type, by topic, and the primary
-- key. Statistics know nothing of single tags and topics, so `find` goes in iterations. In each
-- iteration, every index that could serve gets the same number of entries, and the one that gets
-- farthest with them wins. `find` fetches its events, `fits` checks the rest, and the next
-- iteration goes on from there with more entries. So a search costs a small multiple of what the
-- best index would cost, and it looks only a little beyond the last event that it returns.
--
-- No index has the events of a prefix in order. Its topics take part once the iterations have cost
-- as much as a look into each.

create function goethe.has_topic(s goethe.search, topic text) returns boolean
language sql immutable as $$
  select (s.topics is null or topic = any (s.topics))
    and (s.prefix is null or starts_with(topic, s.prefix))
$$;

create function goethe.has_any_topic(s goethe.search, topics text[]) returns boolean
language sql immutable as $$
  select exists (select from unnest(topics) topic where goethe.has_topic(s, topic))
$$;

-- Whether a prefix covers a default dead-letter topic without naming it; see `isUnaskedLetter` in
-- core.
create function goethe.skips_letters_of(prefix text, topic text) returns boolean
language sql immutable as $$
  select prefix is not null
    and topic <> prefix
    and (topic = 'dead-letters' or right(topic, 13) = '/dead-letters')
$$;

-- Ignores `items`.
create function goethe.fits(s goethe.search, e goethe.stored_events) returns boolean
language sql immutable as $$
  select goethe.has_topic(s, e.topic)
    and (s.types is null or e.type = any (s.types))
    and (s.tags is null or e.tags @> s.tags)
    and case
      when s.skips_copies is not true then true
      when e.origin_topics is not null and goethe.skips_letters_of(s.prefix, e.topic) then false
      when starts_with(e.topic, '.stream/')
        then s.prefix is null or starts_with(s.prefix, '.stream/')
      else e.origin_topics is null or not goethe.has_any_topic(s, e.origin_topics)
    end
$$;

-- A search for each item of a query.
create function goethe.items_of(search jsonb) returns goethe.search[] language plpgsql stable as $$
declare
  s goethe.search := jsonb_populate_record(null::goethe.search, search - 'items');
  items goethe.search[] := '{}';
begin
  if search->>'items' is null then return array[s]; end if;
  for n in 0 .. jsonb_array_length(search->'items') - 1 loop
    items := items || jsonb_populate_record(s, search->'items'->n);
  end loop;
  return items;
end $$;

-- Those of these events that fit one of the items, in the order of `ids`.
create function goethe.fitting(items goethe.search[], ids bigint[])
returns setof goethe.stored_events language sql stable as $$
  select e.*
  from unnest(ids) wanted (id),
    lateral (
      select *
      from goethe.stored_events x
      where x.id = wanted.id and exists (select from unnest(items) s where goethe.fits(s, x))
      offset 0) e
$$;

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
    return query
      select *
      from goethe.fitting(array[s], ids)
      limit count_max;
  else
    return query
      select *
      from goethe.scan(
        s, path, key, least(ids[1], ids[count]) - 1, greatest(ids[1], ids[count]), count_max,
        backwards);
  end if;
end $$;

-- The first events with ids above `after`, up to and including `through`. Backwards, the last ones,
-- newest first. A search with { ids } from read-ahead.sql looks only at these.
create function goethe.find(
  search jsonb, after bigint, through bigint, count_max int, backwards boolean default false
) returns setof goethe.stored_events language plpgsql stable with fixed plans as $$
declare
  items goethe.search[];
  s goethe.search;
  key text;
  ids bigint[];
  own bigint[];
  bound int := 64;
  best record;
  low bigint;
  high bigint;
  count int;
begin
  if after >= through then return; end if;
  -- Most searches load an entity: one topic, or the few events with one tag in it. They need no
  -- choice of a path.
  if not backwards
    and search - 'tags' = jsonb_build_object('topics', jsonb_build_array(search->'topics'->0))
  then
    key := search->'topics'->>0;
    if search->'tags' is null then
      return query
        select *
        from goethe.stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through
        order by e.topic, e.id
        limit count_max;
      return;
    elsif search->'tags'->1 is null then
      ids := array(
        select t.id
        from goethe.tags t
        where t.tag = search->'tags'->>0 and t.id > after and t.id <= through
        order by t.id
        limit 64);
      if cardinality(ids) < 64 then
        return query
          select *
          from goethe.stored_events e
          where e.id = any (ids) and e.topic || '' = key
          order by e.id
          limit count_max;
        return;
      end if;
    end if;
  end if;

  items := goethe.items_of(search);
  if jsonb_exists(search, 'ids') then
    ids := array(select jsonb_array_elements_text(search->'ids')::bigint);
    return query
      select *
      from goethe.fitting(items, ids) e
      where e.id > after and e.id <= through
      limit count_max;
    return;
  end if;
  s := items[1];
  -- One range of one index needs no iterations.
  if cardinality(items) = 1
    and coalesce(s.prefix, '') = ''
    and coalesce(cardinality(s.topics), 1) = 1
    and coalesce(cardinality(s.topics || s.types || s.tags), 0) <= 1
  then
    return query
      select *
      from goethe.scan(
        s,
        case
          when s.tags <> '{}' then 'tag'
          when s.types <> '{}' then 'type'
          when s.topics <> '{}' then 'topic'
          else 'log'
        end,
        (s.topics || s.types || s.tags)[1],
        after,
        through,
        count_max,
        backwards);
    return;
  end if;

  -- Neither do items whose first tag, topics or types have only a few events.
  ids := '{}';
  foreach s in array items loop
    own := goethe.few_entries(s, after, through);
    exit when own is null;
    if cardinality(items) > 1 then
      ids := ids || array(
        select e.id
        from goethe.stored_events e
        where e.id = any (own) and goethe.fits(s, e));
    end if;
  end loop;
  if own is not null then
    if cardinality(items) > 1 then
      own := ids;
      s := null;
    end if;
    if own = '{}' then return; end if;
    return query
      select *
      from goethe.stored_events e
      where e.id = any (own) and goethe.fits(s, e)
      order by case when backwards then -e.id else e.id end
      limit count_max;
    return;
  end if;

  while count_max > 0 and after < through loop
    -- The iteration covers the ids above `low` up to `high`. It ends where the first item runs out
    -- of entries, so an item without events does not search the rest of the log for each page.
    low := after;
    high := through;
    ids := '{}';
    foreach s in array items loop
      best := goethe.farthest_path(s, low, high, bound, backwards);
      if backwards then
        low := coalesce(best.reach - 1, low);
      else
        high := coalesce(best.reach, high);
      end if;
      continue when best.ids = '{}';
      if cardinality(items) > 1 then
        ids := ids || array(select id from goethe.fitting(array[s], best.ids) limit count_max);
      else
        return query
          select *
          from goethe.fetch_entries(s, best.path, best.key, best.ids, count_max, backwards);
        get diagnostics count = row_count;
        count_max := count_max - count;
      end if;
    end loop;
    if ids <> '{}' then
      ids := array(
        select id
        from unnest(ids) id
        where id > low and id <= high
        group by id
        order by case when backwards then -id else id end);
      return query
        select *
        from goethe.fitting(items, ids)
        limit count_max;
      get diagnostics count = row_count;
      count_max := count_max - count;
    end if;
    if backwards then
      through := low;
    else
      after := high;
    end if;
    bound := least(greatest(4 * bound, least(count_max, 1024)), goethe.round_entries_max());
  end loop;
end $$;
