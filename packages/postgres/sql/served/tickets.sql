-- The secret with which the servers of a log sign tickets, so that each accepts those of the
-- others.
--
-- A copy of the database has the same row in `server_secret`. So servers get a hash of that row and
-- of the database's identity, and a ticket of the copy is worthless for the original.

-- The same on a standby, and after a restart or a failover. It differs in a restored dump, in a
-- copy by a template, and in a branch at Neon. Nothing tells a copy of the server's files from a
-- standby that has taken over.
create function goethe.database_identity() returns text language plpgsql stable as $$
declare
  server text;
begin
  if has_function_privilege('pg_catalog.pg_control_system()', 'execute') then
    server := (pg_catalog.pg_control_system()).system_identifier;
  end if;
  return concat_ws(
    ' ',
    server,
    nullif(current_setting('neon.timeline_id', true), ''),
    (select oid from pg_catalog.pg_database where datname = current_database()),
    'goethe.server_secret'::regclass::oid);
end $$;

-- Answers the secret. It is null if an operator has emptied the table, or has left its row out of a
-- dump.
create function goethe.secret_of_servers(request jsonb) returns jsonb language plpgsql stable as $$
declare
  stored text := (select min(secret) from goethe.server_secret);
  own_identity text := goethe.database_identity();
begin
  -- A database that had servers on version 1 of the schema goes on handing out the stored secret
  -- itself.
  if exists (select from goethe.plain_secret_databases where identity = own_identity) then
    return to_jsonb(stored);
  end if;
  return to_jsonb(encode(sha256(convert_to(stored || ' ' || own_identity, 'UTF8')), 'hex'));
end $$;

-- Stores a new secret unless there is one.
create function goethe.add_secret(request jsonb) returns jsonb language plpgsql as $$
begin
  if exists (select from goethe.server_secret) then return null; end if;
  perform pg_advisory_xact_lock('goethe.server_secret'::regclass::oid::int, 0);
  insert into goethe.server_secret (secret)
  select gen_random_uuid()::text || gen_random_uuid()::text
  where not exists (select from goethe.server_secret);
  return null;
end $$;
