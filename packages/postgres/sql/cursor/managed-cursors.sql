-- Recognizes the cursors of journals and projections. They have nothing to do with a program's
-- consumer of the same name, so neither inherits from the other; see managed-records.ts in core.

-- See journal-marks.ts in core.
create function goethe.is_journal(of_topic text) returns boolean language plpgsql stable as $$
declare
  first_mark bigint;
begin
  if goethe.is_several(of_topic)
    or not exists (select from goethe.cursor_named(of_topic || ':keeper') where hold)
  then
    return false;
  end if;
  select min(e.id) into first_mark
  from goethe.tags t join goethe.stored_events e using (id)
  where t.tag = 'journal:swept' and e.topic = of_topic and e.type = 'Swept';
  return coalesce(
    (select e.payload = '' and e.tags = '{}'
      from goethe.stored_events e
      where e.topic = of_topic
        and e.type = 'Created'
        and e.id <= coalesce(first_mark, goethe.last_id())
      order by e.id
      limit 1),
    first_mark is not null);
end $$;

-- A journal does not store which topics it watches, so a program's own cursor can look the same.
create function goethe.may_be_router(of_topics text, of_consumer text) returns boolean
language plpgsql stable as $$
begin
  if of_consumer not like '_%-router' or goethe.is_several(of_topics) then return false; end if;
  perform from goethe.cursor_named(of_topics || ':' || of_consumer) where hold and updated_at > 0;
  return found and goethe.is_journal(left(of_consumer, -length('-router')));
end $$;

-- Routers do not count, because nothing proves them.
create function goethe.is_managed(of_topics text, of_consumer text) returns boolean
language plpgsql stable as $$
begin
  if starts_with(of_consumer, 'projection-') then
    perform
    from goethe.cursor_named(of_topics || ':' || of_consumer) c, goethe.projections p
    where c.updated_at > 0
      and c.team is null
      and starts_with(
        replace(p.names, ':', '%3A'), '{"name"%3A' || to_json(substr(of_consumer, 12))::text);
    if found then return true; end if;
  end if;
  if of_consumer not in ('executor', 'sweeper', 'keeper', 'quiet-keeper') then return false; end if;
  return goethe.is_journal(of_topics);
end $$;

-- Fails if the request is for the keeper of a journal. A consumer would move it, and its option
-- `hold` could release it.
create function goethe.refuse_keeper(request jsonb) returns void language plpgsql stable as $$
begin
  if request->>'consumer' is distinct from 'keeper' then return; end if;
  if goethe.is_managed(request->>'topics', 'keeper') then
    raise exception 'The cursor ''keeper'' protects the runs of workflows in ''%''',
      request->>'topics'
      using errcode = 'GT006';
  end if;
end $$;
