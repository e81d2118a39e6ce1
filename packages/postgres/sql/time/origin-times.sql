-- A dead letter has the time of its event in `deadLetter.time` of its metadata, if that event is
-- out of order. Release 0.13 leaves that member out when it writes or redacts a letter, so the log
-- puts it back. Otherwise a replay would have the time of the event's id.

create function goethe.origin_time(metadata text)
returns text language sql stable as $$
  select goethe.json_of(convert_to(metadata, 'UTF8'))->'deadLetter'->>'time'
$$;

-- This joins texts, because jsonb would reorder the members. The last member is `deadLetter`.
create function goethe.with_origin_time(metadata text, at text)
returns text language sql stable as $$
  select case
    when at is null or goethe.origin_time(metadata) is not null then metadata
    else left(metadata, -2) || ',"time":' || to_jsonb(at)::text || '}}' end
$$;

-- The metadata of a { letter } of `store_letter` for a stored event, which is itself a letter if a
-- replay has failed.
create function goethe.metadata_of_letter(letter jsonb, e goethe.stored_events)
returns text language plpgsql stable as $$
begin
  if jsonb_exists(letter, 'keepsTime') then return letter->>'metadata'; end if;
  return goethe.with_origin_time(letter->>'metadata', case
    when split_part(letter->>'originIds', E'\t', 1) <> e.id::text
      then goethe.origin_time(e.metadata)
    when goethe.is_out_of_order(e.tags) then to_char(
      timestamp 'epoch' + goethe.time_of(e.id, e.tags) / 1000000 * interval '1 millisecond',
      'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') end);
end $$;
