-- Recognizes the cursors of journals and projections. They have nothing to do with a program's
-- consumer of the same name, so neither inherits from the other; see managed-records.ts in core.

create function goethe.has_keeper(topic text) returns boolean language plpgsql stable as $$
begin
  return exists (
    select
    from goethe.cursor_named(topic || ':keeper')
    where hold and updated_at > 0 and team is null);
end $$;

create function goethe.is_journal(topic text) returns boolean language plpgsql stable as $$
begin
  return goethe.has_keeper(topic)
    and exists (select from goethe.cursor_named(topic || ':executor'));
end $$;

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
  if goethe.is_several(of_topics) then return false; end if;
  -- The first worker of a journal has yet to create this cursor.
  if of_consumer in ('executor', 'sweeper') then return goethe.has_keeper(of_topics); end if;
  if of_consumer in ('keeper', 'quiet-keeper') then return goethe.is_journal(of_topics); end if;
  if of_consumer not like '_%-router' then return false; end if;
  return exists (select from goethe.cursor_named(of_topics || ':' || of_consumer) where hold)
    and goethe.is_journal(left(of_consumer, -length('-router')));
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
