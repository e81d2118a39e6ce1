-- Version 2 lists the whole backlog of a source in one row; see inheritance.sql.
perform goethe.split_inherited(cursor) from (select distinct cursor from goethe.inherited) heirs;

create index inherited_ranges on goethe.inherited using gist (goethe.id_range(cursor, after_id, through_id));
