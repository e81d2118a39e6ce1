-- Tells which events a cursor reads.
--
-- A cursor stores its topics as one name: 'orders' for one topic, '*' for all, '*:order-' for a
-- prefix, and '*::a:b' for a list. No topic has a colon in its name. Its query is a list of items
-- { types, tags }, of which an event must match one.

-- Whether a name stands for a list, a prefix or all topics.
create function goethe.is_several(topics text) returns boolean language sql immutable as $$
  select topics = '*' or starts_with(topics, '*:')
$$;

-- The topics that a name lists; null for a prefix. '*' counts as the empty prefix.
create function goethe.list_in(topics text) returns text[] language sql immutable as $$
  select case
    when starts_with(topics, '*::') then string_to_array(substr(topics, 4), ':')
    when not goethe.is_several(topics) then array[topics]
  end
$$;

-- Whether a cursor with these topics reads a topic.
create function goethe.reads(topics text, topic text) returns boolean language sql immutable as $$
  select coalesce(
    topic = any (goethe.list_in(topics)), goethe.prefix_selects(substr(topics, 3), topic, false))
$$;

-- The search for the events that a consumer of these topics gets with this query.
create function goethe.search_in(topics text, query jsonb) returns jsonb language sql stable as $$
  select jsonb_build_object(
    'topics', goethe.list_in(topics),
    'prefix', case when goethe.list_in(topics) is null then substr(topics, 3) end,
    'items', query,
    'skips_copies', goethe.is_several(topics))
$$;

-- A null query matches all events.
create function goethe.matches(query jsonb, e goethe.stored_events) returns boolean
language plpgsql immutable as $$
begin
  if query is null then return true; end if;
  return exists (
    select
    from jsonb_to_recordset(query) as item (types text[], tags text[])
    where (item.types is null or e.type = any (item.types))
      and (item.tags is null or e.tags @> item.tags));
end $$;
