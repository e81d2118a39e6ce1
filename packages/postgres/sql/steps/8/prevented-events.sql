-- The index of version 7 left out the recurring events. `find_prevented` has the same expression.
drop index goethe.waiting_conditions;

create index waiting_conditions on goethe.waiting ((case
  when jsonb_path_match(search, '$.items[*].tags[0] != $.items[0].tags[0]')
    or jsonb_array_length(jsonb_path_query_array(search, '$.items[*].tags[0]'))
      < jsonb_array_length(jsonb_path_query_array(search, '$.items[*]')) then ''
  else coalesce(search->'tags'->>0, search->'items'->0->'tags'->>0, '')
end) collate "C") where search is not null;

-- ANALYZE would keep samples of the tags.
alter index goethe.waiting_conditions alter column 1 set statistics 0;
