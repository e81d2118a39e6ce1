-- The default hold of consumers and projections. It keeps an event until that is 14 days old, and
-- yields to a retention by bytes. An unfinished event beyond these bounds counts as lost.

-- Applies the { hold } or the { boundedHold } of a request. A bounded hold never replaces one
-- without bounds. holds.sql explains the lock.
create function goethe.with_requested_hold(inout c goethe.cursors, request jsonb)
language plpgsql as $$
begin
  c := goethe.with_hold(c, (request->>'hold')::boolean);
  if jsonb_exists(request, 'boundedHold') and not c.hold and not c.bounded_hold then
    perform goethe.lock_log();
    c.bounded_hold := true;
  end if;
end $$;

-- A projection only reads, so its default hold must not count as a change that keeps a backup out
-- of a standby.
create function goethe.follows_projection(c goethe.cursors) returns boolean
language sql immutable as $$
  select c.bounded_hold and starts_with(c.consumer, 'projection-')
$$;

-- The cursors that read a topic, alone or with others, and have not ceded it.
create function goethe.readers_of(of_topic text) returns setof goethe.cursors
language sql stable as $$
  select *
  from goethe.cursors
  where name > of_topic || ':' and name < of_topic || ';' and topics = of_topic
  union all
  select *
  from goethe.cursors
  where name > '*:' and name < '*;' and goethe.reads(topics, of_topic)
    and not goethe.has_ceded(cursors, of_topic)
$$;

-- No consumer gets a server's own records, so none holds them.
create function goethe.bounded_holders_of(of_topic text) returns setof goethe.cursors
language sql stable as $$
  select *
  from goethe.readers_of(of_topic)
  where bounded_hold and not starts_with(of_topic, '.stream/')
$$;

-- At this time, bounded holds keep only the events after the resulting id. Core's limits.ts has the
-- same age.
create function goethe.hold_bound_at(now bigint) returns bigint language sql immutable as $$
  select now - 14 * 86400 * 1000000000::bigint
$$;

-- As `hold_up_to`, for bounded holds and the events after `bound_id`.
create function goethe.bounded_hold_up_to(
  of_topic text, bound_id bigint, last_id bigint, scanned jsonb,
  out through_id bigint, out consumer text
) language plpgsql stable as $$
declare
  c goethe.cursors;
  held_id bigint;
begin
  if greatest(bound_id, (scanned->'finishedId')::bigint) >= last_id then return; end if;
  for c in select * from goethe.bounded_holders_of(of_topic) loop
    held_id := goethe.first_held(c, of_topic, bound_id, last_id, scanned);
    continue when held_id is null or held_id > through_id;
    through_id := held_id - 1;
    consumer := c.consumer;
  end loop;
end $$;
