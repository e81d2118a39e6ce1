-- Stops all writes of one role to one log. Run it with psql, as the owner of the log's schema.
\set ON_ERROR_STOP on
set fence.schema = :'schema';
set fence.role = :'role';

revoke insert, update, delete on all tables in schema :"schema" from :"role";

do $$
declare
  name text;
begin
  for name in select format('%I.%I', schemaname, tablename) from pg_tables
    where schemaname = current_setting('fence.schema')
  loop
    if has_table_privilege(current_setting('fence.role'), name, 'insert, update, delete') then
      raise 'The role can still write to %. Is it a superuser, or a member of a role that may write?', name;
    end if;
    -- A transaction that has written before the revocation may still commit. This lock waits for it.
    execute format('lock table %s in share mode', name);
    commit;
  end loop;
end $$;
