-- Finds the one-time scheduled events by a tag that every event has which breaks their condition, or by ''
-- if there is no such tag. `find_prevented` has the same expression.
create index waiting_conditions on goethe.waiting ((case
  when jsonb_path_exists(search, '$.items[*] ? (!(@.tags[0] == $.items[0].tags[0]))') then ''
  else coalesce(search->'tags'->>0, search->'items'->0->'tags'->>0, '')
end) collate "C") where search is not null and recurrence is null;
