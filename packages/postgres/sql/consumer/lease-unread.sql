-- The usual way to lease: the worker gets exactly the next events of the log.
--
-- lease.sql adds ready deliveries, searches them, updates them and then reads them for its answer.
-- If there is nothing to choose, one read and one insert do the same. The leases and their events
-- must not differ from those of lease.sql, which has the rules. src/consumer/short-ways.int.test.ts
-- compares the two.

-- Whether the worker could lease each event that its consumer reads.
create function goethe.takes_all(c goethe.cursors, request jsonb) returns boolean
language plpgsql stable as $$
begin
  -- `orders` has the values of `orderBy`, and `query` joins the queries of all workers.
  if c.orders <> '{}' or c.query is distinct from request->'query' then
    return false;
  end if;
  -- An earlier cursor of the consumer may have finished some events; see inheritance.sql.
  return not exists (select from goethe.inherited where cursor = c.number);
end $$;

-- Whether `lease_unread` may serve this call of a consumer without `limitEach`.
create function goethe.can_lease_unread(c goethe.cursors, request jsonb) returns boolean
language plpgsql stable as $$
begin
  -- The first lease after a retry must store that the new events have had their turn.
  if c.retry_went_last then
    return false;
  end if;
  -- A last attempt is never leased ahead.
  if request->'maxAttempts' = '1' and request->'ahead' > '0' then
    return false;
  end if;
  return goethe.takes_all(c, request)
    and not goethe.has_ready(c)
    and not goethe.holds_lone_job(c, request);
end $$;

-- Does what `lease_next` does. `described` is what `describe_leases` would answer. The events that
-- exceed { bytesMax } stay unread.
create function goethe.lease_unread(
  inout c goethe.cursors, request jsonb, mark bigint,
  out take goethe.take, out has_read boolean, out has_more boolean, out described jsonb
) language plpgsql as $$
declare
  -- A lease is [attempts, is begun, is replay, error, is suspect].
  begun_lease constant jsonb := '[1, true, false, null, false]';
  lease_ahead constant jsonb := '[0, false, false, null, false]';
  wanted int := request->>'wanted';
  count_max int := least(wanted + (request->>'ahead')::int, (request->>'stepsMax')::int);
  bytes_max int := request->>'bytesMax';
  search jsonb := goethe.search_ahead(c, count_max, mark);
  page record;
begin
  select count(*)::int as count,
    array_agg(id) as ids,
    array_agg(topic) as topics,
    array_agg(sequence) as sequences,
    coalesce(sum(size), 0) as bytes,
    string_agg(line, E'\n') as lines,
    encode(string_agg(payload, ''), 'base64') as payloads
  into page
  from (
    select id, topic, sequence, payload,
      goethe.line_of(e) as line,
      goethe.size_of(e) as size,
      sum(goethe.size_of(e)) over (rows unbounded preceding) as bytes_so_far
    from goethe.find(search, c.read_id, mark, count_max) e
  ) next_events
  -- The event that reaches the bound is the last one.
  where bytes_so_far - size < bytes_max;

  has_read := page.count > 0;
  has_more := page.count = count_max or page.bytes >= bytes_max;
  -- The ids, their bytes, whether the take is full, and nothing cleared.
  take := row(coalesce(page.ids, '{}'), page.bytes, has_more, 0);
  described := jsonb_build_object(
    'lines', page.lines,
    'payloads', page.payloads,
    'leases', array_fill(begun_lease, array[least(page.count, wanted)])
      || array_fill(lease_ahead, array[greatest(page.count - wanted, 0)]));
  if has_read then
    perform goethe.add_leased(c, request, page.ids, page.topics, page.sequences);
  end if;
  c := goethe.read_through(c, case when has_more then take.ids[page.count] else mark end);
end $$;
