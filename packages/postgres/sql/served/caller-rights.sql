-- The rights of a server's caller, for the lists and replays that the database must narrow to them.

-- Whether the topics of a cursor are all among those for which a caller has a right. Each element
-- of `allowed` is a topic, '*' or { prefix }. Null allows all.
create function goethe.are_among(topics text, allowed jsonb) returns boolean
language plpgsql immutable as $$
declare
  listed text[] := goethe.list_in(topics);
begin
  -- For a prefix, `listed` is null, and the prefix follows '*:'. Only '*' or another prefix allows
  -- it.
  return allowed is null
    or not exists (
      select
      from unnest(coalesce(listed, array[substr(topics, 3)])) name
      where not exists (
        select
        from jsonb_array_elements(allowed) permitted
        where permitted = '"*"'
          or goethe.prefix_selects(permitted->>'prefix', name, true)
          or (listed is not null and permitted = to_jsonb(name))));
end $$;
