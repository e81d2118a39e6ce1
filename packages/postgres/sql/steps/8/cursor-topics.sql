-- Finds the cursors over several topics that read a topic. A list has an entry for each of its
-- topics, and a prefix one for its name. `readers_over_several` has the same expression.
create index cursors_over_several on goethe.cursors using gin ((case
  when starts_with(topics, '*::') then string_to_array(substr(topics, 4), ':')
  else array[topics]
end)) with (fastupdate = off) where left(topics, 1) = '*';

-- ANALYZE would keep samples of the names.
alter index goethe.cursors_over_several alter column 1 set statistics 0;
