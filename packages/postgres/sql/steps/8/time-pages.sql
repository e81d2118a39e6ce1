-- A row can also have the entries of its list that come right before its own; see time-pages.sql.
alter table goethe.time_entries add column earlier_ats bigint[], add column earlier_ids bigint[];

-- No plan depends on their statistics, which are costly for arrays.
alter table goethe.time_entries
  alter earlier_ats set statistics 0, alter earlier_ids set statistics 0;
