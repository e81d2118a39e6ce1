-- Finds and repairs a row below its floor, or a ready delivery whose key gets no turn. A restore of
-- single tables or a bug can cause both. No worker would ever find such a job, so the upkeep looks
-- for them once a minute, and warns.
--
-- floors.sql explains the floors, and key-limits.sql the keys.

-- Whether no row of a cursor is below its floor. This searches the indexes below the floors, so it
-- passes over no delayed retries and no events that wait in a lane.
create function goethe.has_sound_floors(c goethe.cursors) returns boolean
language plpgsql stable as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
begin
  -- A lease.
  perform
  from goethe.deliveries
  where cursor = c.number and lease is not null and due_at < f.leased_from
  order by due_at
  limit 1;
  if found then return false; end if;
  -- A delayed retry.
  perform
  from goethe.deliveries
  where cursor = c.number and lease is null and due_at < f.delayed_from
  order by due_at, id
  limit 1;
  if found then return false; end if;
  -- A ready delivery. `ready_at` is 0 for a new event.
  perform
  from goethe.ready_of(c.number)
  where case when ready_at > 0 then ready_at < f.retry_from else rank < f.new_from end
  order by limit_key, ready_at, rank
  limit 1;
  if found then return false; end if;
  -- A key. It is delayed if it has a `due_at`, and otherwise open unless it is full.
  return not exists (
    select
    from goethe.limited_keys
    where cursor = c.number
      and (turn < f.key_from
        or coalesce(due_at < f.delayed_key_from, not is_full and turn < f.open_key_from)));
end $$;

-- The cursors that need a repair, each as { topics, consumer }. This takes no lock.
create function goethe.unsound_cursors(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
begin
  return to_jsonb(array(
    select jsonb_build_object('topics', c.topics, 'consumer', c.consumer)
    from goethe.cursors c
    where not (goethe.has_sound_floors(c) and goethe.has_sound_keys(c))));
end $$;

-- Drops the floors of the cursor { topics, consumer }, renews its keys, and wakes its workers.
create function goethe.repair_floors(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, false);
begin
  if c.number is null then return null; end if;
  -- A key below its floor may have got a second row.
  delete from goethe.limited_keys
  where cursor = c.number;
  perform goethe.review_keys(c);
  -- This makes the next calls of the workers give all deliveries their keys again.
  if not goethe.has_sound_keys(c) then c.stale_keys_after := 0; end if;
  c.wakes := c.wakes + 1;
  perform goethe.save_cursor(c);
  perform goethe.note_change();
  return null;
end $$;
