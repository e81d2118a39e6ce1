-- The rights of a server's caller, for the lists and replays that the database must narrow to them.

-- Whether the topics of a cursor are all among those for which a caller has a right. Each element of `allowed` is a
-- topic, '*' or { prefix }. Null allows all.
create function goethe.are_among(topics text, allowed jsonb) returns boolean language plpgsql immutable as $$
declare
  listed text[] := goethe.list_in(topics);
begin
  return allowed is null or not exists (
    select from unnest(coalesce(listed, array[substr(topics, 3)])) name
    where not exists (select from jsonb_array_elements(allowed) one
      where one = '"*"' or starts_with(name, one->>'prefix') or (listed is not null and one = to_jsonb(name))));
end $$;
