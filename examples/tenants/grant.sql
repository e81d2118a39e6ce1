-- Lets one role use one log. Run it with psql, as the owner of the log's schema.
\set ON_ERROR_STOP on
begin;
grant usage on schema :"schema" to :"role";
grant select, insert, update, delete on all tables in schema :"schema" to :"role";
grant usage, update on all sequences in schema :"schema" to :"role";
grant execute on all routines in schema :"schema" to :"role";
commit;
