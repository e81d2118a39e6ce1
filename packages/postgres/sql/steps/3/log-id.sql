-- Version 2 accepts a dump of data that was loaded over the first rows of a new log. If such a log has gone on since,
-- it keeps its new id, and `has_foreign_data` must not stop it now.
perform goethe.keep_id() where goethe.last_id() = goethe.last_mark();
