-- Tells whether an event fits a search.
--
-- An event fits if it is in one of the `topics` or has the `prefix`, has one of the `types`, and
-- has all `tags`. Null allows anything. A query with several items has their types and tags in
-- `items`, and an event must fit one of them.
--
-- With `skips_copies`, a search leaves out the dead letters of events in the same topics, and a
-- server's records about other topics. With that or `skips_letters`, its prefix does not select
-- any `TOPIC/dead-letters`. If `skips_copies` is false, it selects those of its own topics, as for
-- `ownLetters` in core. Only a dead letter has `origin_topics`.

-- Whether a prefix selects a topic; see letter-names.ts in core. A `TOPIC/dead-letters` is selected
-- by its whole name, or `with_letters` together with its topic.
-- 13 is the length of '/dead-letters'.
create function goethe.prefix_selects(prefix text, topic text, with_letters boolean) returns boolean
language sql immutable as $$
  select starts_with(topic, prefix)
    and (right(topic, 13) <> '/dead-letters'
      or topic = prefix
      or (with_letters
        and (right(prefix, 13) = '/dead-letters'
          or starts_with(regexp_replace(topic, '(/dead-letters)+$', ''), prefix))))
$$;

-- Those of these topics that a prefix selects, without their dead letters. Null stays null.
create function goethe.selected_by(prefix text, topics text[]) returns text[]
language sql immutable strict as $$
  select array(select t from unnest(topics) t where goethe.prefix_selects(prefix, t, false))
$$;

create function goethe.has_topic(s goethe.search, topic text) returns boolean
language sql immutable as $$
  select (s.topics is null or topic = any (s.topics))
    and case
      when s.prefix is null then true
      when s.skips_copies or s.skips_letters then goethe.prefix_selects(s.prefix, topic, false)
      when not s.skips_copies then goethe.prefix_selects(s.prefix, topic, true)
      else starts_with(topic, s.prefix)
    end
$$;

create function goethe.has_any_topic(s goethe.search, topics text[]) returns boolean
language sql immutable as $$
  select exists (select from unnest(topics) topic where goethe.has_topic(s, topic))
$$;

-- The search of a reader. Release 0.14 leaves out `skips_letters`, and expects it for a prefix.
create function goethe.search_of_read(search jsonb) returns jsonb language sql immutable as $$
  select case when search->>'prefix' <> '' then '{"skips_letters":true}' || search else search end
$$;

-- Whether an event fits a search. This ignores `items`, so pass it one of `items_of`.
create function goethe.fits(s goethe.search, e goethe.stored_events) returns boolean
language sql immutable as $$
  select goethe.has_topic(s, e.topic)
    and (s.types is null or e.type = any (s.types))
    and (s.tags is null or e.tags @> s.tags)
    and case
      when s.skips_copies is not true then true
      -- Only a search that asks for a server's own topics gets them.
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
      from goethe.stored_events stored
      where stored.id = wanted.id
        and exists (select from unnest(items) s where goethe.fits(s, stored))
      offset 0) e
$$;
