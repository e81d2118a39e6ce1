-- What an upgrade has added gets the owner and the grants of its kind: those of the table
-- `stored_events`, of the view `events`, of the sequence `numbers`, or of the procedure `change`.
-- So the application's role goes on without new grants. An owner may have revoked the rights to
-- change events, so a new table also gets the rights to change `calls`, which each writer has.
declare
  added record;
  granted record;
begin
  for added in
    -- `known_relations` and `known_routines` have what the schema had before; see script.sql.
    with kinds (relkind, kind, model) as (
      values
        ('r', 'table', 'stored_events'),
        ('S', 'sequence', 'numbers'),
        ('c', 'type', 'stored_events'),
        ('v', 'view', 'events'))
    select
      kinds.kind,
      own.oid::regclass::text as name,
      model.relowner as owner,
      own.relowner <> model.relowner as is_foreign,
      case when kinds.kind <> 'type' then model.relacl end as grants
    from pg_class own
      join kinds on kinds.relkind = own.relkind::text
      join pg_class model on model.relnamespace = schema_oid and model.relname = kinds.model
    where own.relnamespace = schema_oid and own.oid <> all (known_relations) and tables_version > 0
    union all
    select
      'routine',
      own.oid::regprocedure::text,
      model.proowner,
      own.proowner <> model.proowner,
      case
        when own.proacl is distinct from model.proacl
          then coalesce(model.proacl, acldefault('f', model.proowner))
      end
    from pg_proc own
      join pg_proc model on model.pronamespace = schema_oid and model.proname = 'change'
    where own.pronamespace = schema_oid and own.oid <> all (known_routines) and tables_version > 0
    -- The sequence of an identity column follows the owner of its table, so tables come first.
    order by 1 desc
  loop
    if added.is_foreign then
      execute format('alter %s %s owner to %s', added.kind, added.name, added.owner::regrole);
    end if;
    continue when added.grants is null;
    if added.kind = 'routine' then
      execute format('revoke execute on routine %s from public', added.name);
    end if;
    for granted in
      select *
      from aclexplode(added.grants)
      where grantee <> added.owner
      union all
      select *
      from aclexplode((select relacl from pg_class where oid = 'goethe.calls'::regclass))
      where added.kind = 'table'
        and grantee <> added.owner
        and privilege_type in ('INSERT', 'UPDATE', 'DELETE')
    loop
      -- The grantee 0 stands for all roles.
      execute format(
        'grant %s on %s %s to %s %s',
        granted.privilege_type,
        replace(added.kind, 'view', 'table'),
        added.name,
        case when granted.grantee = 0 then 'public' else granted.grantee::regrole::text end,
        case when granted.is_grantable then 'with grant option' end);
    end loop;
  end loop;
end;
