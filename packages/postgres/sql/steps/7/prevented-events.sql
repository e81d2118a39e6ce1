-- Finds the one-time scheduled events by a tag that every event has which breaks their condition,
-- or by '' if there is no such tag. `find_prevented` has the same expression. It needs no filter of
-- a JSON path, because Knex takes a question mark in a migration for a parameter.
create index waiting_conditions on goethe.waiting ((case
  when jsonb_path_match(search, '$.items[*].tags[0] != $.items[0].tags[0]')
    or jsonb_array_length(jsonb_path_query_array(search, '$.items[*].tags[0]'))
      < jsonb_array_length(jsonb_path_query_array(search, '$.items[*]')) then ''
  else coalesce(search->'tags'->>0, search->'items'->0->'tags'->>0, '')
end) collate "C") where search is not null and recurrence is null;
