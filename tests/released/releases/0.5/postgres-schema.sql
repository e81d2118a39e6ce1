do $$ begin
  if to_regnamespace('"goethe"') is null then create schema "goethe"; end if;
end $$;

-- The log itself: its identity, its lock, its clock, and the calls that change it.
--
-- Functions that search have four settings. With them, each statement has one plan, which does not
-- depend on statistics. Otherwise `topic = … order by id` could walk the primary key through the
-- whole log. A function inherits the settings of its caller, so only entry points need them.

create table "goethe".log (
  id uuid primary key default gen_random_uuid(),
  -- The version of this schema.
  version int not null,
  -- Programs that know this version or a later one can use the schema. A migration that only adds
  -- something leaves it as it is, so two releases can run at once during a deployment.
  oldest_version int not null,
  -- The narrowest bucket of a histogram.
  interval_ms bigint not null default 3600000,
  tidied_at timestamptz not null default now()
);
create unique index log_has_one_row on "goethe".log ((true));
insert into "goethe".log (version, oldest_version) values (1, 1);

-- The answers to recent calls. A process that has lost an answer sends the same call again.
create table "goethe".calls (
  call text collate "C" primary key,
  answer jsonb not null,
  at timestamptz not null default clock_timestamp()
);
create index on "goethe".calls (at);

-- The time in UNIX nanoseconds. A log with a clock of its own, as in tests, sends its time with each request.
create function "goethe".now(request jsonb) returns bigint language sql as $$
  select coalesce((request->>'now')::bigint, (extract(epoch from clock_timestamp()) * 1e9)::bigint)
$$;

-- Such requests may overtake each other, and a late one must not look like a clock that was set back. So they number
-- their times with { reading }. A row that keeps a time of its own stores the `given_time` of its newest request.
create function "goethe".given_time(request jsonb) returns jsonb language sql stable as $$
  select case when jsonb_exists(request, 'reading')
    then jsonb_build_object('now', request->'now', 'reading', request->'reading') end
$$;

-- The request, with the time that a row has stored if that is newer.
create function "goethe".with_newest_time(request jsonb, given_time jsonb) returns jsonb language sql immutable as $$
  select case when given_time->'reading' > request->'reading' then request || given_time else request end
$$;

-- Each statement under the log's lock needs a snapshot that is younger than the lock. An older one would miss conflicts.
create function "goethe".check_isolation() returns void language plpgsql as $$
begin
  if current_setting('transaction_isolation') <> 'read committed' then
    raise 'An append needs the isolation level READ COMMITTED, but this transaction has %',
      upper(current_setting('transaction_isolation')) using errcode = 'GT002';
  end if;
end $$;

-- Every change of events takes this lock, and holds it until its transaction ends. A transaction that also
-- locks the row of a consumer must lock that row first.
create function "goethe".lock_log() returns void language plpgsql as $$
begin
  perform "goethe".check_isolation();
  perform pg_advisory_xact_lock('"goethe".log'::regclass::oid::int, 0);
  perform "goethe".continue_history();
end $$;

-- Makes the commit of this transaction wait for the disk, also if the connection has turned that off.
create function "goethe".commit_durably() returns void language plpgsql as $$
begin
  if current_setting('synchronous_commit') = 'off' then
    perform set_config('synchronous_commit', 'on', true);
  end if;
  -- Only a warning tells the process that somebody has cancelled the wait for a synchronous standby.
  if current_setting('client_min_messages') = 'error' then
    perform set_config('client_min_messages', 'warning', true);
  end if;
end $$;

-- Runs one of the functions `operation(request jsonb) returns jsonb` in a durable transaction of its own, whatever
-- the default isolation level is. A call with a name takes effect once, however often a process sends it.
create procedure "goethe".change(operation text, this_call text, request jsonb, inout answer text default null)
language plpgsql as $$
begin
  commit;
  set transaction isolation level read committed;
  perform "goethe".commit_durably();
  if this_call is not null then
    -- The first attempt may still be running.
    perform pg_advisory_xact_lock('"goethe".calls'::regclass::oid::int, hashtext(this_call));
    -- This writes the row again, so the commit also waits until a standby has the first attempt.
    update "goethe".calls c set at = clock_timestamp() where c.call = this_call returning c.answer into answer;
  end if;
  if answer is null then
    execute format('select coalesce("goethe".%I($1), ''null'')', operation) into answer using request;
    if this_call is not null then insert into "goethe".calls values (this_call, answer::jsonb); end if;
  end if;
  commit;
end $$;

-- What a process needs to know when it opens the log.
create function "goethe".describe_log(request jsonb) returns jsonb language sql stable as $$
  select jsonb_build_object(
    'id', id,
    'intervalMs', interval_ms,
    'durability', case when current_setting('fsync') = 'on' then 'fsync' else 'os' end)
  from "goethe".log
$$;

create function "goethe".set_interval(request jsonb) returns jsonb language sql as $$
  update "goethe".log set interval_ms = (request->>'intervalMs')::bigint returning to_jsonb(interval_ms)
$$;

-- Events, and the marks up to which readers see them. An append only inserts rows. It updates no head
-- row, so an old snapshot elsewhere in the database does not slow it down.

create table "goethe".stored_events (
  -- The time of receipt in UNIX nanoseconds.
  id bigint primary key,
  sequence bigint not null,
  -- The payload bytes that were appended to the topic, up to and including this event.
  topic_bytes bigint not null,
  topic text collate "C" not null,
  type text collate "C",
  -- The event's own tags, and then the hidden ones of an idempotency key, which begin with a control character.
  tags text[] collate "C" not null,
  -- JSON. It is text, because jsonb would reorder its members and refuse some strings.
  metadata text,
  payload bytea not null,
  -- Only for a dead letter: the topic and the id of its event, then those of that event's event, and so on.
  origin_topics text[] collate "C",
  origin_ids bigint[]
);
create index on "goethe".stored_events (topic, id);
create index on "goethe".stored_events (type, id) where type is not null;

-- A GIN index would insert faster, but it cannot find the next event after an id without reading all of them.
create table "goethe".tags (
  tag text collate "C",
  id bigint,
  primary key (tag, id)
);

-- A dead letter also has a hidden entry for each topic of its origins, by which the deletion of that topic finds it.
create function "goethe".origin_tag(topic text) returns text language sql immutable as $$
  select chr(4) || topic
$$;

create function "goethe".origin_tags(topics text[]) returns text[] language sql immutable as $$
  select array(select distinct "goethe".origin_tag(topic) from unnest(topics) topic)
$$;

-- The entries of an event in `tags`.
create function "goethe".indexed_tags(tags text[], origin_topics text[]) returns text[] language sql immutable as $$
  select case when origin_topics is null then tags else tags || "goethe".origin_tags(origin_topics) end
$$;

create table "goethe".topics (
  topic text collate "C" primary key,
  first_id bigint not null,
  -- The id and the sequence of the last event that was trimmed.
  trimmed_id bigint not null default 0,
  trimmed_sequence bigint not null default 0,
  -- The payload bytes that trims and redactions have removed.
  trimmed_bytes bigint not null default 0,
  -- { ageMs, bytes, count }, or null if the topic keeps all events.
  retention jsonb
);

-- A visible mark proves that all events up to its id are durable. Readers stop at the highest one.
create table "goethe".marks (
  id bigint,
  number bigint generated always as identity,
  primary key (id, number)
);
insert into "goethe".marks (id) values (0);

create function "goethe".last_mark() returns bigint language plpgsql stable as $$
begin
  return (select id from "goethe".marks order by id desc limit 1);
end $$;

-- The highest id that the log has given out. A removal sets a mark first, so the id survives its event.
create function "goethe".last_id() returns bigint language plpgsql stable as $$
begin
  return greatest(
    (select id from "goethe".stored_events order by id desc limit 1),
    (select id from "goethe".marks order by id desc limit 1));
end $$;

-- Shows all stored events to readers once this transaction commits. The write-ahead log is one sequence, so that
-- commit also flushes and replicates the events of other transactions. A mark needs no lock.
create function "goethe".mark() returns void language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  insert into "goethe".marks (id) values ("goethe".last_id());
end $$;

-- Marks the events that a process has left behind when it died between its two commits.
create function "goethe".mark_left_events(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  if "goethe".last_id() > "goethe".last_mark() then perform "goethe".mark(); end if;
  return null;
end $$;

-- The last event of a topic up to an id, even if it was trimmed. All is 0 if there has been none.
create function "goethe".topic_end(of_topic text, through bigint, out id bigint, out sequence bigint, out bytes bigint)
language plpgsql stable as $$
begin
  select e.id, e.sequence, e.topic_bytes into id, sequence, bytes from "goethe".stored_events e
    where (e.topic, e.id) <= (of_topic, through) and e.topic >= of_topic
    order by e.topic desc, e.id desc limit 1;
  if found then return; end if;
  select t.trimmed_id, t.trimmed_sequence, t.trimmed_bytes into id, sequence, bytes
    from "goethe".topics t where t.topic = of_topic;
  if not found then id := 0; sequence := 0; bytes := 0; end if;
end $$;

-- Inserts events at the end of a topic, without any check. The caller holds the lock, and sets a mark afterwards.
-- The first event gets `first_id`, which must be above `last_id()`. Returns its sequence.
--
-- Each event is [type, tags, metadata, offset, length, origin topics, origin ids]. Lists are joined by tabs.
-- The payloads follow each other in `payloads`, and their offsets count from `shift`.
create function "goethe".store(to_topic text, first_id bigint, events jsonb, payloads bytea, shift int) returns bigint
language plpgsql as $$
declare
  before record := "goethe".topic_end(to_topic, first_id);
begin
  if before.sequence = 0 then insert into "goethe".topics (topic, first_id) values (to_topic, first_id); end if;
  with stored as (
    insert into "goethe".stored_events
      (id, sequence, topic_bytes, topic, type, tags, metadata, payload, origin_topics, origin_ids)
    select first_id + n - 1, before.sequence + n, before.bytes + (e->3)::int + (e->4)::int,
      to_topic, e->>0, string_to_array(e->>1, E'\t'), e->>2,
      substr(payloads, shift + (e->3)::int + 1, (e->4)::int),
      string_to_array(e->>5, E'\t'), string_to_array(e->>6, E'\t')::bigint[]
    from jsonb_array_elements(events) with ordinality as list (e, n)
    returning id, "goethe".indexed_tags(tags, origin_topics) as tags)
  insert into "goethe".tags select unnest(tags), id from stored;
  return before.sequence + 1;
end $$;

-- All that a process needs of an event, except its payload, as one line. No field can contain a tab or a newline.
create function "goethe".line_of(e "goethe".stored_events) returns text language sql stable as $$
  select concat_ws(E'\t', e.id, e.sequence, e.topic, octet_length(e.payload),
    coalesce(e.type, ''), coalesce(e.metadata, ''), nullif(array_to_string(e.tags, E'\t'), ''))
$$;

-- The bytes by which an event counts towards the size of a page.
create function "goethe".size_of(e "goethe".stored_events) returns int language sql immutable as $$
  select octet_length(e.payload) + coalesce(octet_length(e.metadata), 0)
$$;

-- The history of the log, which tells it from a copy that has gone another way (docs/history.md).
--
-- A history is a row of spans, each with a random name. The first change after a restart, a failover, a restore or
-- a copy of the database begins a new span. So two logs with the same span agree up to the earlier of their ends of it.

create table "goethe".spans (
  number int primary key,
  name text not null default substr(md5(gen_random_uuid()::text), 1, 16),
  -- The last id and the last change before the span.
  after_id bigint not null,
  after_change bigint not null,
  -- See `incarnation`. It is empty if an import has written or ended the span.
  incarnation text not null,
  -- The span as the export had it.
  imported jsonb
);

-- A row for each recent change of cursors or scheduled events. One counter would make all of them wait for its row.
create table "goethe".changes (number bigint generated always as identity primary key);

-- Differs between any two servers, starts of a server, databases and restores of a dump.
create function "goethe".incarnation() returns text language sql stable as $$
  select concat_ws(' ',
    extract(epoch from pg_postmaster_start_time()), current_database(), '"goethe".spans'::regclass::oid)
$$;

insert into "goethe".spans (number, after_id, after_change, incarnation) values (1, 0, 0, "goethe".incarnation());

create function "goethe".last_change() returns bigint language plpgsql stable as $$
begin
  return coalesce((select number from "goethe".changes order by number desc limit 1), 0);
end $$;

-- Begins a new span if this is the first change of an incarnation. An incomplete import fails the change here.
create function "goethe".continue_history() returns void language plpgsql as $$
begin
  if (select incarnation from "goethe".spans order by number desc limit 1) = "goethe".incarnation() then return; end if;
  perform pg_advisory_xact_lock('"goethe".log'::regclass::oid::int, 0);
  perform "goethe".refuse_during_import();
  insert into "goethe".spans (number, after_id, after_change, incarnation)
    select coalesce(max(number), 0) + 1, "goethe".last_id(), "goethe".last_change(), "goethe".incarnation()
    from (select * from "goethe".spans order by number desc limit 1) latest
    having max(incarnation) is distinct from "goethe".incarnation()
    on conflict do nothing;
end $$;

-- Call this in each transaction that changes cursors, deliveries or scheduled events. It moves the log's point, and
-- wakes the processes that wait for such a change.
create function "goethe".note_change() returns void language plpgsql as $$
begin
  perform "goethe".continue_history();
  insert into "goethe".changes default values;
end $$;

-- A span as core compares it. The log counts no edits in its own spans.
create function "goethe".describe_span(s "goethe".spans) returns jsonb language plpgsql stable as $$
begin
  return coalesce(s.imported, jsonb_build_object(
    'number', s.number, 'name', s.name, 'afterId', s.after_id::text, 'firstId', '0', 'edits', 0,
    'changes', coalesce((select after_change from "goethe".spans where number = s.number + 1), "goethe".last_change())));
end $$;

-- Answers the log's last id and its last span, behind the span with the number { span } and the one after that. With
-- the search { of }, it also answers the last removals of those topics.
create function "goethe".history(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  asked bigint := request->>'span';
  last bigint := (select number from "goethe".spans order by number desc limit 1);
begin
  return jsonb_build_object('lastId', "goethe".last_mark()::text, 'isImporting', "goethe".is_importing(),
    'spans', array(select "goethe".describe_span(s) from "goethe".spans s
      where number = any (array[asked, asked + 1, last]) order by number),
    'removals', case when jsonb_exists(request, 'of') then "goethe".last_removals(request->'of') end);
end $$;

-- Finds events by topics, types and tags. Reads, conditions, consumers and redactions all search with `find`.
--
-- Four indexes give events in the order of their ids: by tag, by type, by topic, and the primary key. For each
-- item of a query, `shortest_path` chooses one of them, `scan` walks it, and `fits` checks the rest.

-- An event fits if it is in one of `topics` or has the `prefix`, has one of `types`, and has all `tags`. Null
-- allows anything. A query with several items has their types and tags in `items`.
create type "goethe".search as (
  topics text[] collate "C",
  prefix text collate "C",
  types text[] collate "C",
  tags text[] collate "C",
  items jsonb,
  -- Leaves out dead letters of events in the same topics, and a server's records about other topics.
  skips_copies boolean
);

create function "goethe".has_topic(s "goethe".search, topic text) returns boolean language sql immutable as $$
  select (s.topics is null or topic = any (s.topics)) and (s.prefix is null or starts_with(topic, s.prefix))
$$;

create function "goethe".has_any_topic(s "goethe".search, topics text[]) returns boolean language sql immutable as $$
  select exists (select from unnest(topics) topic where "goethe".has_topic(s, topic))
$$;

-- Ignores `items`.
create function "goethe".fits(s "goethe".search, e "goethe".stored_events) returns boolean language sql immutable as $$
  select "goethe".has_topic(s, e.topic)
    and (s.types is null or e.type = any (s.types))
    and (s.tags is null or e.tags @> s.tags)
    and case
      when s.skips_copies is not true then true
      when starts_with(e.topic, '.stream/') then s.prefix is null or starts_with(s.prefix, '.stream/')
      else e.origin_topics is null or not "goethe".has_any_topic(s, e.origin_topics)
    end
$$;

-- Walks one range of one index. `path` is 'tag', 'type', 'topic' or 'log'.
create function "goethe".scan(
  s "goethe".search, path text, key text, after bigint, through bigint, count_max int, backwards boolean)
returns setof "goethe".stored_events language plpgsql stable as $$
begin
  -- `offset 0` and `= any` leave the planner no other index. With `=`, the primary key would have the right order too.
  if not backwards then
    case path
    when 'tag' then
      return query select e.* from "goethe".tags t,
        lateral (select * from "goethe".stored_events x where x.id = t.id and "goethe".fits(s, x) offset 0) e
        where t.tag = key and t.id > after and t.id <= through order by t.id limit count_max;
    when 'topic' then
      return query select * from "goethe".stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through and "goethe".fits(s, e)
        order by e.topic, e.id limit count_max;
    when 'type' then
      return query select * from "goethe".stored_events e
        where e.type = any (array[key]) and e.id > after and e.id <= through and e.type is not null
          and "goethe".fits(s, e)
        order by e.type, e.id limit count_max;
    when 'log' then
      return query select * from "goethe".stored_events e
        where e.id > after and e.id <= through and "goethe".fits(s, e) order by e.id limit count_max;
    end case;
  else
    case path
    when 'tag' then
      return query select e.* from "goethe".tags t,
        lateral (select * from "goethe".stored_events x where x.id = t.id and "goethe".fits(s, x) offset 0) e
        where t.tag = key and t.id > after and t.id <= through order by t.id desc limit count_max;
    when 'topic' then
      return query select * from "goethe".stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through and "goethe".fits(s, e)
        order by e.topic desc, e.id desc limit count_max;
    when 'type' then
      return query select * from "goethe".stored_events e
        where e.type = any (array[key]) and e.id > after and e.id <= through and e.type is not null
          and "goethe".fits(s, e)
        order by e.type desc, e.id desc limit count_max;
    when 'log' then
      return query select * from "goethe".stored_events e
        where e.id > after and e.id <= through and "goethe".fits(s, e) order by e.id desc limit count_max;
    end case;
  end if;
end $$;

-- Whether these ranges of an index have fewer than `bound` entries together.
create function "goethe".is_short(path text, keys text[], after bigint, through bigint, bound int) returns boolean
language plpgsql stable as $$
declare
  key text;
begin
  foreach key in array keys loop
    case path
    when 'tag' then
      bound := bound - (select count(*) from (select from "goethe".tags t
        where t.tag = key and t.id > after and t.id <= through order by t.id limit bound) entries);
    when 'topic' then
      bound := bound - (select count(*) from (select from "goethe".stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through
        order by e.topic, e.id limit bound) entries);
    when 'type' then
      bound := bound - (select count(*) from (select from "goethe".stored_events e
        where e.type = any (array[key]) and e.id > after and e.id <= through and e.type is not null
        order by e.type, e.id limit bound) entries);
    end case;
    if bound = 0 then return false; end if;
  end loop;
  return true;
end $$;

-- Chooses the index for one item of a query, and the keys of its ranges. Statistics know nothing of single
-- tags and topics, so this counts entries, up to a bound.
create function "goethe".shortest_path(s "goethe".search, after bigint, through bigint, out path text, out keys text[])
language plpgsql stable as $$
declare
  topics text[] := s.topics;
  bound int;
  tag text;
begin
  if s.tags is not null and cardinality(s.tags) = 1 and s.types is null and s.prefix = '' then
    path := 'tag'; keys := s.tags; return;
  end if;
  foreach bound in array array[64, 4096] loop
    foreach tag in array coalesce(s.tags, '{}') loop
      if "goethe".is_short('tag', array[tag], after, through, bound) then path := 'tag'; keys := array[tag]; return; end if;
    end loop;
    if topics is null and s.prefix <> '' then
      -- A prefix with few topics is as good as their list. With more, a search must walk another index.
      topics := array(select t.topic from "goethe".topics t
        where t.topic >= s.prefix and t.topic < "goethe".prefix_end(s.prefix) order by t.topic limit 101);
      if cardinality(topics) > 100 then topics := null; end if;
    end if;
    exit when s.tags is null and (s.types is null or topics is null);
    if topics is not null and "goethe".is_short('topic', topics, after, through, bound) then
      path := 'topic'; keys := topics; return;
    end if;
    if s.types is not null and "goethe".is_short('type', s.types, after, through, bound) then
      path := 'type'; keys := s.types; return;
    end if;
  end loop;
  if s.tags is not null then path := 'tag'; keys := s.tags[1:1];
  elsif s.types is not null then path := 'type'; keys := s.types;
  elsif topics is not null then path := 'topic'; keys := topics;
  else path := 'log'; keys := '{""}';
  end if;
end $$;

-- A text that sorts after all names with this prefix. A name has at most 63 characters of four bytes.
create function "goethe".prefix_end(prefix text) returns text language sql immutable as $$
  select prefix || repeat(chr(1114111), 64)
$$;

-- The first events with ids above `after`, up to and including `through`. Backwards, the last ones, newest first.
create function "goethe".find(search jsonb, after bigint, through bigint, count_max int, backwards boolean default false)
returns setof "goethe".stored_events language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  s "goethe".search;
  items jsonb;
  direction int;
  chosen record;
  key text;
  ids bigint[] := '{}';
  -- How many ids were there when they were last sorted.
  sorted int := 0;
begin
  if after >= through then return; end if;
  -- Most searches load an entity: one topic, or the few events with one tag in it. They need no choice of a path.
  if not backwards and search - 'tags' = jsonb_build_object('topics', jsonb_build_array(search->'topics'->0)) then
    key := search->'topics'->>0;
    if search->'tags' is null then
      return query select * from "goethe".stored_events e
        where e.topic = any (array[key]) and e.id > after and e.id <= through order by e.topic, e.id limit count_max;
      return;
    elsif search->'tags'->1 is null then
      ids := array(select t.id from "goethe".tags t
        where t.tag = search->'tags'->>0 and t.id > after and t.id <= through order by t.id limit 64);
      if cardinality(ids) < 64 then
        return query select * from "goethe".stored_events e
          where e.id = any (ids) and e.topic || '' = key order by e.id limit count_max;
        return;
      end if;
      ids := '{}';
    end if;
  end if;

  s := jsonb_populate_record(null::"goethe".search, search);
  items := s.items;
  s.items := null;
  direction := case when backwards then -1 else 1 end;
  for item in 0 .. coalesce(jsonb_array_length(items), 1) - 1 loop
    if items is not null then s := jsonb_populate_record(s, items->item); end if;
    chosen := "goethe".shortest_path(s, after, through);
    if items is null and cardinality(chosen.keys) = 1 then
      return query select * from "goethe".scan(s, chosen.path, chosen.keys[1], after, through, count_max, backwards);
      return;
    end if;
    foreach key in array chosen.keys loop
      ids := ids || array(select id from "goethe".scan(s, chosen.path, key, after, through, count_max, backwards));
      continue when cardinality(ids) < count_max or cardinality(ids) - sorted <= count_max / 4;
      ids := array(select id from unnest(ids) id group by id order by id * direction limit count_max);
      sorted := cardinality(ids);
      -- With enough events, the remaining ranges matter only up to the last of them.
      continue when sorted < count_max;
      if backwards then after := ids[count_max]; else through := ids[count_max] - 1; end if;
    end loop;
  end loop;
  return query select * from "goethe".stored_events e where e.id = any (ids) order by e.id * direction limit count_max;
end $$;

-- Appends: their conditions, their idempotency keys and their producers.
--
-- A process sends all its waiting appends in one call. The procedure `append` commits twice. The first commit
-- stores the events under the lock, and does not wait for the disk. The second one sets a mark, without the lock,
-- and waits. So processes that cannot batch still share their flushes.

-- The last results of each producer, for appends that it repeats.
create table "goethe".producers (
  topic text collate "C",
  producer text collate "C",
  sequence bigint,
  first_id bigint not null,
  first_sequence bigint not null,
  count int not null,
  -- UNIX nanoseconds.
  at bigint not null,
  primary key (topic, producer, sequence)
);

-- The events of an append for one topic, with their conditions. An `appendAll` has several parts.
create type "goethe".part as (
  topic text collate "C",
  -- See `store`.
  events jsonb,
  shift int,
  -- The lowest id for the first event. Null for the time of receipt.
  "time" bigint,
  -- The three forms of `expect`.
  last_sequence bigint,
  last_id bigint,
  must_exist boolean,
  -- The search of `unless`, and its `after`.
  unless jsonb,
  after bigint,
  -- True if a deletion of the topic since `after` is a conflict too.
  must_outlast boolean,
  -- The hidden tags of the idempotency key and of the content.
  key text collate "C",
  digest text collate "C",
  producer text collate "C",
  producer_sequence bigint,
  -- The sequence of the same producer in an earlier part of this append.
  follows bigint,
  -- The producer's results in this range of sequences can go. Earlier ones are gone already, but the index has their
  -- dead rows for as long as an old snapshot lasts.
  forget_from bigint,
  forget_through bigint,
  -- What the part schedules and unschedules; see `change_waiting`.
  changes jsonb
);

-- The first event that prevents an append, as [id, topic, type].
create function "goethe".conflict(search jsonb, after bigint, through bigint) returns jsonb language plpgsql stable as $$
begin
  -- Most conditions have a tag without any newer event. One look into its index is much cheaper than a search.
  if search->'tags' is not null then
    perform from "goethe".tags t where t.tag = search->'tags'->>0 and t.id > after order by t.id limit 1;
    if not found then return null; end if;
  end if;
  return (select jsonb_build_array(id::text, topic, type) from "goethe".find(search, after, through, 1));
end $$;

-- If the idempotency key of an append was used, returns the last event of that use for each part, as [id, sequence,
-- tags, whether it has the part's digest]. This answer goes into `calls`, so it has no tag that a redaction removes.
create function "goethe".used_keys(parts "goethe".part[]) returns jsonb language plpgsql stable as $$
declare
  p "goethe".part;
  use jsonb;
  uses jsonb[] := '{}';
  is_used boolean := false;
begin
  foreach p in array parts loop
    use := (select jsonb_build_array(e.id::text, e.sequence,
        array(select tag from unnest(e.tags) tag where tag < chr(3)),
        (select tag = p.digest from unnest(e.tags) tag where starts_with(tag, chr(3))))
      from "goethe".stored_events e
      where e.id = (select t.id from "goethe".tags t where t.tag = p.key order by t.id limit 1));
    uses := uses || use;
    is_used := is_used or use is not null;
  end loop;
  return case when is_used then jsonb_build_object('keys', uses) end;
end $$;

-- Checks that each part has its producer's next sequence. If one does not, it returns two things for each part: the
-- producer's last sequence, and the stored result for the part's sequence. The process then tells a repetition from
-- an error.
create function "goethe".used_sequences(parts "goethe".part[]) returns jsonb language plpgsql stable as $$
declare
  p "goethe".part;
  last bigint;
  lasts bigint[] := '{}';
  is_new boolean := true;
begin
  foreach p in array parts loop
    last := (select r.sequence from "goethe".producers r
      where r.topic = p.topic and r.producer = p.producer order by r.sequence desc limit 1);
    lasts := lasts || last;
    is_new := is_new and coalesce(p.producer_sequence = coalesce(p.follows, last) + 1, true);
  end loop;
  if is_new then return null; end if;
  return (select jsonb_build_object('producers', jsonb_agg(jsonb_build_array(lasts[n], (
      select jsonb_build_array(r.first_id::text, r.first_sequence, r.count) from "goethe".producers r
      where r.topic = (parts[n]).topic and r.producer = (parts[n]).producer
        and r.sequence = (parts[n]).producer_sequence)) order by n))
    from generate_subscripts(parts, 1) n);
end $$;

-- The outcome of an append that stores nothing, or null if it may go ahead. `known` has the conflict of each part
-- among the events up to `known_id`.
create function "goethe".refusal(
  parts "goethe".part[], known jsonb[], known_id bigint, last_id bigint, now bigint, time_max bigint)
returns jsonb language plpgsql stable as $$
declare
  p "goethe".part;
  head record;
  outcome jsonb;
begin
  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    if p.time > time_max then return jsonb_build_object('part', n - 1, 'now', now::text); end if;
    if p.key is not null and outcome is null then outcome := coalesce("goethe".used_keys(parts), 'null'); end if;
  end loop;
  if p.producer is not null then outcome := "goethe".used_sequences(parts); end if;
  if outcome <> 'null' then return outcome; end if;

  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.last_sequence is null and p.last_id is null and p.must_exist is null;
    head := "goethe".topic_end(p.topic, last_id);
    if p.last_sequence <> head.sequence or p.last_id <> head.id
      or (head.sequence = 0 and (p.must_exist or p.last_id is not null)) then
      return jsonb_build_object('part', n - 1, 'end', jsonb_build_array(head.id::text, head.sequence));
    end if;
  end loop;

  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.unless is null;
    if p.must_outlast then
      perform from "goethe".removals r where r.topic = p.topic and r.deleted_at_id >= p.after
        and (select t.first_id from "goethe".topics t where t.topic = p.topic) > p.after;
      if found then return jsonb_build_object('part', n - 1, 'deleted', true); end if;
    end if;
    outcome := known[n];
    if outcome is null and last_id > known_id then
      outcome := "goethe".conflict(p.unless, greatest(p.after, known_id), last_id);
    end if;
    if outcome is not null then return jsonb_build_object('part', n - 1, 'conflict', outcome); end if;
  end loop;
  return null;
end $$;

-- Checks and stores the appends of a call in their order, and returns an outcome for each. A refused append does
-- not fail the others. The caller sets a mark afterwards.
--
-- The request is { parts, counts, aheadMsMax }: the parts of all appends, and how many of them each append has.
create function "goethe".write(this_call text, request jsonb, payloads bytea) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  parts "goethe".part[] := array(select x from jsonb_populate_recordset(null::"goethe".part, request->'parts') x);
  counts jsonb := request->'counts';
  p "goethe".part;
  known jsonb[] := array_fill(null::jsonb, array[cardinality(parts)]);
  known_id bigint;
  now bigint;
  last_id bigint;
  first_part int;
  last_part int := 0;
  event_count int;
  first_id bigint;
  first_sequence bigint;
  places jsonb[];
  outcome jsonb;
  outcomes jsonb[] := '{}';
  has_changes boolean := false;
begin
  -- A condition may have to scan many events. That happens here, so only newer events are checked under the lock.
  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.unless is null;
    known_id := coalesce(known_id, "goethe".last_id());
    known[n] := "goethe".conflict(p.unless, p.after, known_id);
  end loop;

  perform "goethe".lock_log();
  select c.answer into outcome from "goethe".calls c where c.call = this_call;
  if found then return outcome; end if;
  now := "goethe".now(request);
  last_id := "goethe".last_id();

  for append in 0 .. jsonb_array_length(counts) - 1 loop
    first_part := last_part + 1;
    last_part := last_part + (counts->append)::int;
    outcome := "goethe".refusal(parts[first_part:last_part], known[first_part:last_part], known_id, last_id,
      now, now + (request->>'aheadMsMax')::bigint * 1000000);
    if outcome is not null then
      outcomes := outcomes || outcome;
      continue;
    end if;
    places := '{}';
    for n in first_part .. last_part loop
      p := parts[n];
      event_count := jsonb_array_length(p.events);
      if event_count = 0 then
        first_id := 0;
        first_sequence := 0;
      else
        first_id := greatest(last_id + 1, coalesce(p.time, now));
        first_sequence := "goethe".store(p.topic, first_id, p.events, payloads, p.shift);
        last_id := first_id + event_count - 1;
      end if;
      if p.producer is not null then
        delete from "goethe".producers r where r.topic = p.topic and r.producer = p.producer
          and r.sequence between p.forget_from and p.forget_through;
        insert into "goethe".producers
          values (p.topic, p.producer, p.producer_sequence, first_id, first_sequence, event_count, now);
      end if;
      if p.changes is not null then
        perform "goethe".change_waiting(p.changes, payloads, p.shift, now);
        has_changes := true;
      end if;
      places := places || jsonb_build_array(first_id::text, first_sequence, event_count);
    end loop;
    outcomes := outcomes || jsonb_build_object('stored', places);
  end loop;

  if has_changes then perform "goethe".note_change(); end if;
  outcome := to_jsonb(outcomes);
  insert into "goethe".calls values (this_call, outcome);
  return outcome;
end $$;

-- The log's own append, in one round trip. Answers { outcomes, isUntidy }, and `dueInMs` if the request { schedules }.
create procedure "goethe".append(this_call text, request jsonb, payloads bytea, inout answer text default null)
language plpgsql as $$
declare
  outcomes jsonb;
begin
  commit;
  set transaction isolation level read committed;
  set local synchronous_commit = off;
  outcomes := "goethe".write(this_call, request, payloads);
  commit;

  set transaction isolation level read committed;
  begin
    perform "goethe".commit_durably();
    perform "goethe".mark();
    answer := jsonb_build_object('outcomes', outcomes, 'isUntidy', "goethe".is_untidy(),
      'dueInMs', case when jsonb_exists(request, 'schedules') then "goethe".due_in_ms(request) end);
  exception when others then
    -- The events are stored, so the process must not take this error for a refusal.
    raise 'The events were stored, but not marked: %', sqlerrm using errcode = 'GT003';
  end;
  commit;
end $$;

-- Reads, and the positions at which they begin. Each function here sees events only up to the last mark.

-- One page of events for each request, all from one snapshot.
--
-- `lines` has a line for each event (see `line_of`), and `payloads` their payloads in base64. The page ends with
-- the event that reaches `bytes_max`. `removal` is the number of the log's last removal. A reader passes it to its
-- later pages, and `is_torn` then tells whether a removal has taken events that the reader has not reached.
create function "goethe".read(requests jsonb)
returns table (lines text, payloads text, bytes text, through text, removal text, is_torn text) language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  mark bigint := "goethe".last_mark();
  r record;
  s "goethe".search;
begin
  removal := coalesce((select number from "goethe".removals order by number desc limit 1), 0);
  for r in select * from jsonb_to_recordset(requests) as (
    search jsonb, after bigint, through bigint, count_max int, bytes_max int, backwards boolean, removal bigint)
  loop
    r.through := least(r.through, mark);
    through := r.through;
    select string_agg(line, E'\n'), encode(string_agg(payload, ''), 'base64'), sum(size) into lines, payloads, bytes
      from (select *, sum(size) over (rows unbounded preceding) - size as bytes_before
        from (select "goethe".line_of(e) as line, e.payload, "goethe".size_of(e) as size
          from "goethe".find(r.search, r.after, r.through, r.count_max, r.backwards) e) found_events) page
      where bytes_before < r.bytes_max;
    is_torn := null;
    if r.removal < removal::bigint then
      s := jsonb_populate_record(null::"goethe".search, r.search);
      is_torn := (select 'yes' from "goethe".removals m
        where m.number > r.removal and m.removed_id > r.after and "goethe".has_topic(s, m.topic) limit 1);
    end if;
    return next;
  end loop;
end $$;

-- The first event of a topic with this sequence or a higher one, up to an id. Both results are null if there is none.
-- Sequences ascend with ids, so a binary search saves each append the cost of one more index.
create function "goethe".event_at(of_topic text, wanted bigint, through bigint, out id bigint, out sequence bigint)
language plpgsql stable as $$
declare
  high record := "goethe".topic_end(of_topic, through);
  middle record;
  middle_id bigint;
  high_id bigint := high.id;
begin
  if wanted > high.sequence then return; end if;
  select e.id, e.sequence into id, sequence from "goethe".stored_events e
    where (e.topic, e.id) > (of_topic, 0) and (e.topic, e.id) <= (of_topic, through) order by e.topic, e.id limit 1;
  -- The wanted event is between `id` and `high_id`.
  while wanted - sequence > 100 loop
    middle_id := id + (high_id - id) / 2;
    select e.id, e.sequence into middle from "goethe".stored_events e
      where (e.topic, e.id) > (of_topic, middle_id) and e.topic <= of_topic order by e.topic, e.id limit 1;
    if middle.sequence > wanted then high_id := middle_id; else id := middle.id; sequence := middle.sequence; end if;
  end loop;
  if sequence < wanted then
    select e.id, e.sequence into id, sequence from "goethe".stored_events e
      where (e.topic, e.id) > (of_topic, event_at.id) and e.topic <= of_topic
      order by e.topic, e.id offset wanted - event_at.sequence - 1 limit 1;
  end if;
end $$;

-- Answers { id, sequence } of `event_at` for { topic, sequence }, with the topic's last sequence and the last mark.
create function "goethe".find_sequence(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  mark bigint := "goethe".last_mark();
  event record := "goethe".event_at(request->>'topic', (request->>'sequence')::bigint, mark);
begin
  return jsonb_build_object('id', event.id::text, 'sequence', event.sequence, 'mark', mark::text,
    'lastSequence', ("goethe".topic_end(request->>'topic', mark)).sequence);
end $$;

-- Whether the log has topics, all of which began at or after { id }.
create function "goethe".began_after(request jsonb) returns jsonb language sql stable as $$
  select to_jsonb(coalesce(min(first_id) >= (request->>'id')::bigint, false)) from "goethe".topics
$$;

-- What a waiting process wants to know: the last mark, the last id, the number of the last change without an
-- event, and when the first scheduled event is due.
-- `topics` are those with events above { after }; null if there are too many events to look at.
create function "goethe".news(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  mark bigint := "goethe".last_mark();
  after bigint := request->>'after';
  topics text[];
begin
  if after < mark then
    select case when count(*) < 2000 then coalesce(array_agg(distinct topic), '{}') end into topics
      from (select e.topic from "goethe".stored_events e where e.id > after and e.id <= mark order by e.id limit 2000) recent;
  end if;
  return jsonb_build_object(
    'mark', mark::text, 'lastId', "goethe".last_id()::text, 'change', "goethe".last_change(), 'topics', topics,
    'dueInMs', "goethe".due_in_ms(request));
end $$;

-- Lists, describes and counts topics.

-- The names for { prefix, after, limit }, and for one of { trimmedAfter, deletedAfter }.
create function "goethe".list_topics(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  prefix text := request->>'prefix';
  after text := coalesce(request->>'after', '');
  count_max int := request->>'limit';
  trimmed_after bigint := request->>'trimmedAfter';
  deleted_after bigint := request->>'deletedAfter';
  mark bigint := "goethe".last_mark();
begin
  if trimmed_after is null and deleted_after is null then
    return to_jsonb(array(select t.topic from "goethe".topics t
      where t.topic > after and t.topic >= prefix and t.topic < "goethe".prefix_end(prefix) and t.first_id <= mark
      order by t.topic limit count_max));
  end if;
  return to_jsonb(array(select m.topic from "goethe".removals m
    where m.topic > after and m.topic >= prefix and m.topic < "goethe".prefix_end(prefix)
      and (m.deleted_id > deleted_after or (m.removed_id > trimmed_after
        and (select t.trimmed_id from "goethe".topics t where t.topic = m.topic) > trimmed_after))
    order by m.topic limit count_max));
end $$;

-- Null if there is no { topic }.
create function "goethe".describe_topic(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  mark bigint := "goethe".last_mark();
  t "goethe".topics;
  first_event record;
  last_event record;
begin
  select * into t from "goethe".topics where topic = request->>'topic' and first_id <= mark;
  if not found then return null; end if;
  first_event := "goethe".event_at(t.topic, 0, mark);
  last_event := "goethe".topic_end(t.topic, mark);
  return jsonb_build_object(
    'createdId', t.first_id::text,
    'firstId', first_event.id::text,
    'firstSequence', t.trimmed_sequence + 1,
    'lastId', last_event.id::text,
    'lastSequence', last_event.sequence,
    'bytes', last_event.bytes - t.trimmed_bytes,
    'retention', t.retention);
end $$;

-- [number of the interval, events, bytes] for each interval with events. The request is { topic or prefix, after,
-- through, intervalNs }. This counts rows, so its cost grows with the range.
create function "goethe".count_by_interval(request jsonb) returns jsonb language plpgsql stable
set jit = off set plan_cache_mode = force_custom_plan as $$
declare
  of_topic text := request->>'topic';
  prefix text := request->>'prefix';
  after bigint := request->>'after';
  through bigint := least((request->>'through')::bigint, "goethe".last_mark());
  width bigint := request->>'intervalNs';
begin
  return (select coalesce(jsonb_agg(jsonb_build_array(number, count, bytes) order by number), '[]') from (
    select e.id / width as number, count(*), sum(octet_length(e.payload)) as bytes from "goethe".stored_events e
    where e.id > after and e.id <= through
      and (e.topic = of_topic or prefix = '' or (e.topic >= prefix and e.topic < "goethe".prefix_end(prefix)))
    group by 1) intervals);
end $$;

-- Cursors: the named positions of readers and consumers.
--
-- An event is handled if its id is at most the cursor's `read_id` and it has no row in `deliveries`. A reader moves
-- `read_id` with each commit. A consumer moves it when it adds deliveries, so its position is before the first of them.
--
-- Locks come in this order: the lock of all cursors, the row of one cursor, the row of one limit, the log. Work on one
-- cursor shares the first lock. The rare work on several cursors, such as a replay or a redaction, takes it alone and
-- needs no row.

-- Numbers that never come again: for cursors, sessions and places in lanes.
create sequence "goethe".numbers;

create table "goethe".cursors (
  number bigint primary key default nextval('"goethe".numbers'),
  -- A topic, or a name for several: '*', '*:prefix' or '*::a:b'.
  topics text collate "C" not null,
  consumer text collate "C" not null,
  name text collate "C" generated always as (topics || ':' || consumer) stored unique,
  read_id bigint not null default 0,
  -- 0 for a cursor over several topics.
  read_sequence bigint not null default 0,
  -- UNIX nanoseconds; 0 until the cursor has a position.
  updated_at bigint not null default 0,
  hold boolean not null default false,
  -- The workers of a paused consumer get no events.
  is_paused boolean not null default false,
  -- The items of the queries with which it is read; null for all events.
  query jsonb,
  -- Only the owner of the session may commit.
  session bigint,
  -- The session that all workers of the consumer share. Null after a reader has taken the cursor over.
  team bigint,
  -- The values of `orderBy` by which the deliveries are in lanes.
  orders text[] collate "C" not null default '{}',
  -- Grows when a seek or a new order ends the leases.
  moves bigint not null default 0,
  -- Grows when workers that wait have a reason to call again.
  wakes bigint not null default 0,
  -- Grows when the consumer gets places of a limit; see `rivals_of`.
  turn bigint not null default 0,
  -- See `time_of`.
  clock_at bigint not null default 0,
  clock_offset bigint not null default 0,
  -- Null except with a clock for tests; see `given_time`.
  given_time jsonb,
  -- See `outlast_restart`.
  server_start timestamptz not null default pg_postmaster_start_time(),
  -- See inheritance.sql.
  start_id bigint not null default 0,
  kept_end bigint,
  last_use bigint not null default nextval('"goethe".numbers'),
  sources jsonb not null default '{}'
) with (fillfactor = 50);
create index on "goethe".cursors (consumer, topics);
create index on "goethe".cursors (topics) where hold;

create function "goethe".is_several(topics text) returns boolean language sql immutable as $$
  select topics = '*' or starts_with(topics, '*:')
$$;

-- The topics that a name lists; null for a prefix.
create function "goethe".list_in(topics text) returns text[] language sql immutable as $$
  select case
    when starts_with(topics, '*::') then string_to_array(substr(topics, 4), ':')
    when not "goethe".is_several(topics) then array[topics] end
$$;

create function "goethe".reads(topics text, topic text) returns boolean language sql immutable as $$
  select coalesce(topic = any ("goethe".list_in(topics)), starts_with(topic, substr(topics, 3)))
$$;

-- The search for the events that a consumer of these topics gets with this query.
create function "goethe".search_in(topics text, query jsonb) returns jsonb language sql stable as $$
  select jsonb_build_object(
    'topics', "goethe".list_in(topics),
    'prefix', case when "goethe".list_in(topics) is null then substr(topics, 3) end,
    'items', query,
    'skips_copies', "goethe".is_several(topics))
$$;

create function "goethe".matches(query jsonb, e "goethe".stored_events) returns boolean language plpgsql immutable as $$
begin
  if query is null then return true; end if;
  return exists (select from jsonb_to_recordset(query) as item (types text[], tags text[])
    where (item.types is null or e.type = any (item.types)) and (item.tags is null or e.tags @> item.tags));
end $$;

-- The cursor of a dead-letter topic that tells which of its dead letters are settled.
create function "goethe".is_notes(c "goethe".cursors) returns boolean language sql immutable as $$
  select c.consumer = 'dead-letter-replay' and not "goethe".is_several(c.topics)
$$;

-- Waits until no other transaction changes a cursor, and keeps it so. Call it before `lock_log`.
create function "goethe".lock_cursors() returns void language sql as $$
  select pg_advisory_xact_lock('"goethe".cursors'::regclass::oid::int, 0)
$$;

-- Waits for the work on several cursors, and keeps it out.
create function "goethe".share_cursors() returns void language sql as $$
  select pg_advisory_xact_lock_shared('"goethe".cursors'::regclass::oid::int, 0)
$$;

-- The cursor of { topics, consumer }. All its fields are null if there is none.
create function "goethe".cursor_of(request jsonb) returns "goethe".cursors language plpgsql stable as $$
begin
  return (select c from "goethe".cursors c where c.name = (request->>'topics') || ':' || (request->>'consumer'));
end $$;

create function "goethe".lock_cursor(request jsonb, creates boolean) returns "goethe".cursors language plpgsql as $$
declare
  c "goethe".cursors;
begin
  perform "goethe".share_cursors();
  loop
    select * into c from "goethe".cursors
      where name = (request->>'topics') || ':' || (request->>'consumer') for no key update;
    if found or not creates then return c; end if;
    insert into "goethe".cursors (topics, consumer) values (request->>'topics', request->>'consumer')
      on conflict do nothing;
  end loop;
end $$;

create function "goethe".save_cursor(c "goethe".cursors) returns void language plpgsql as $$
begin
  update "goethe".cursors set read_id = c.read_id, read_sequence = c.read_sequence, updated_at = c.updated_at,
    hold = c.hold, query = c.query, session = c.session, team = c.team, orders = c.orders, moves = c.moves,
    wakes = c.wakes, clock_at = c.clock_at, clock_offset = c.clock_offset, server_start = c.server_start,
    start_id = c.start_id, last_use = c.last_use, sources = c.sources, is_paused = c.is_paused, turn = c.turn,
    given_time = c.given_time
  where number = c.number;
end $$;

-- The place up to which all events are handled.
create function "goethe".position_of(c "goethe".cursors, out id bigint, out sequence bigint)
language plpgsql stable as $$
declare
  before record;
begin
  select d.id - 1, d.sequence - 1 into id, sequence from "goethe".deliveries d
    where d.cursor = c.number and not d.is_replay order by d.id limit 1;
  if not found then
    id := coalesce(c.read_id, 0);
    sequence := coalesce(c.read_sequence, 0);
  elsif "goethe".is_several(c.topics) then
    sequence := 0;
  else
    before := "goethe".topic_end(c.topics, id);
    if before.sequence = sequence then id := before.id; end if;
  end if;
end $$;

-- The place right before a position, which is { id } or { sequence }.
create function "goethe".place_before(topics text, wanted jsonb, out id bigint, out sequence bigint)
language plpgsql stable as $$
declare
  mark bigint := "goethe".last_mark();
begin
  id := (wanted->>'id')::bigint;
  if jsonb_exists(wanted, 'sequence') then
    id := ("goethe".event_at(topics, (wanted->>'sequence')::bigint, mark)).id;
  end if;
  id := greatest(least(id - 1, mark), 0);
  sequence := 0;
  if "goethe".is_several(topics) then return; end if;
  select e.id, e.sequence into id, sequence from "goethe".topic_end(topics, id) e;
end $$;

-- Gives the cursor a new owner with { hold, query }. With `ends_workers`, the workers of its consumer are fenced too.
create function "goethe".take_over(inout c "goethe".cursors, request jsonb, ends_workers boolean) language plpgsql as $$
begin
  if ends_workers and c.team is not null then
    delete from "goethe".instances where cursor = c.number;
    c := "goethe".end_leases(c);
    c.team := null;
  end if;
  if c.team is null then c.query := request->'query'; end if;
  c.session := nextval('"goethe".numbers');
  c.last_use := c.session;
  c.hold := coalesce((request->'hold')::boolean, c.hold);
  -- A trim that has asked for the holds must end before this cursor can rely on its own.
  if c.hold then perform "goethe".lock_log(); end if;
end $$;

-- Takes the cursor over, and moves it to the position { to } if there is one. Its workers go on from there.
-- Answers { id, sequence, session }, or { movesNotesBack } if the position { isStart }.
create function "goethe".begin_cursor(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".lock_cursor(request, true);
  place record;
begin
  if jsonb_exists(request, 'to') then
    place := "goethe".place_before(c.topics, request->'to');
    if "goethe".is_notes(c) and place.sequence < c.read_sequence then
      if jsonb_exists(request, 'isStart') then return '{"movesNotesBack": true}'; end if;
      -- A program that moves the cursor past old dead letters cannot know that a replay has moved it further.
      place.id := c.read_id;
      place.sequence := c.read_sequence;
    end if;
    delete from "goethe".deliveries where cursor = c.number and not is_replay;
    delete from "goethe".inherited where cursor = c.number;
    c := "goethe".rebuild_lanes(c);
    c.read_id := place.id;
    c.read_sequence := place.sequence;
    c.updated_at := "goethe".now(request);
    if "goethe".is_notes(c) then c := "goethe".pass_letters(c); end if;
  end if;
  c := "goethe".take_over(c, request, not jsonb_exists(request, 'to'));
  perform "goethe".save_cursor(c), "goethe".note_change();
  place := "goethe".position_of(c);
  return jsonb_build_object('id', place.id::text, 'sequence', place.sequence, 'session', c.session);
end $$;

-- Null if a cursor of these topics can stand at the event. Otherwise the last place at which it can.
create function "goethe".end_if_missing(topics text, event_id bigint, event_sequence numeric) returns jsonb
language plpgsql stable as $$
declare
  mark bigint := "goethe".last_mark();
begin
  if "goethe".is_several(topics) then
    -- Every id up to the last one is a place in the log, also if its event was trimmed meanwhile.
    return case when event_id not between 1 and mark then jsonb_build_object('id', mark::text, 'sequence', 0) end;
  end if;
  if event_id <= mark and exists (select from "goethe".stored_events e
    where e.id = event_id and e.topic = topics and e.sequence = event_sequence) then return null; end if;
  if exists (select from "goethe".topics t where t.topic = topics
    and event_id between t.first_id and t.trimmed_id and event_sequence between 1 and t.trimmed_sequence)
  then return null; end if;
  return (select jsonb_build_object('id', id::text, 'sequence', sequence) from "goethe".topic_end(topics, mark));
end $$;

-- Commits the event { id, sequence } in the { session }. Without a session, it takes the cursor over.
-- Answers { session }, or why not: { notFound: the last place }, { isFenced } or { passed: the position }.
create function "goethe".commit_cursor(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".lock_cursor(request, false);
  event_id bigint := request->>'id';
  session bigint := request->>'session';
  last jsonb := "goethe".end_if_missing(request->>'topics', event_id, (request->>'sequence')::numeric);
  place record;
begin
  if last is not null then return jsonb_build_object('notFound', last); end if;
  if session is not null and session is distinct from c.session then return '{"isFenced": true}'; end if;
  if c.number is null then c := "goethe".lock_cursor(request, true); end if;
  place := "goethe".position_of(c);
  if event_id < place.id then
    return jsonb_build_object('passed', jsonb_build_object('id', place.id::text, 'sequence', place.sequence));
  end if;
  if session is null or c.team is not null or c.hold <> (request->'hold')::boolean then
    c := "goethe".take_over(c, request, true);
    c.session := coalesce(session, c.session);
  end if;
  if event_id > place.id then
    delete from "goethe".deliveries where cursor = c.number and not is_replay and id <= event_id;
    if found and c.orders <> '{}' then
      -- The next worker brings its order back.
      c.orders := '{}';
      c := "goethe".rebuild_lanes(c);
    end if;
    c.updated_at := "goethe".now(request);
  end if;
  if event_id > c.read_id then
    c.read_id := event_id;
    if not "goethe".is_several(c.topics) then c.read_sequence := (request->>'sequence')::numeric; end if;
    if "goethe".is_notes(c) then c := "goethe".pass_letters(c); end if;
  end if;
  perform "goethe".save_cursor(c), "goethe".note_change();
  return jsonb_build_object('session', c.session);
end $$;

-- Pauses or resumes a consumer, by { isPaused }. Answers whether it exists.
create function "goethe".pause_consumer(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".lock_cursor(request, false);
begin
  if c.number is null then return 'false'; end if;
  c.is_paused := request->>'isPaused';
  c.wakes := c.wakes + 1;
  perform "goethe".save_cursor(c), "goethe".note_change();
  return 'true';
end $$;

-- The caller has the lock of all cursors.
create function "goethe".drop_cursor(c "goethe".cursors) returns void language plpgsql as $$
begin
  perform "goethe".withdraw_letters(c);
  delete from "goethe".deliveries where cursor = c.number;
  delete from "goethe".lanes where cursor = c.number;
  delete from "goethe".instances where cursor = c.number;
  delete from "goethe".inherited where cursor = c.number;
  delete from "goethe".cursors where number = c.number;
  perform "goethe".note_change();
end $$;

create function "goethe".delete_cursor(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors;
begin
  perform "goethe".lock_cursors();
  c := "goethe".cursor_of(request);
  if c.number is not null then perform "goethe".drop_cursor(c); end if;
  return null;
end $$;

-- Deliveries: the events that a consumer has read and not finished. An ack deletes its row.
--
-- A delivery is in one of these states, and each state that a call looks for has its own index. So no call passes
-- over delayed retries, or over the events that wait in a lane.
--
--   ready     it has none of the following
--   leased    an instance has it until `due_at`
--   delayed   it waits for its retry at `due_at`
--   blocked   an earlier event is in one of its lanes
--   parked    no running instance has a query that matches it

create table "goethe".deliveries (
  cursor bigint,
  -- The stored event. For a replay, this is the dead letter.
  id bigint,
  topic text collate "C" not null,
  sequence bigint not null,
  is_replay boolean not null default false,
  -- The id of the original event, by which ready deliveries are taken.
  rank bigint not null,
  -- The attempts that have begun.
  attempts int not null default 0,
  -- In the time of the cursor; see `time_of`.
  due_at bigint,
  -- Names the call that has leased it. Any process that has this token can end the lease.
  lease text collate "C",
  -- True if the lease began an attempt. One that was leased ahead does so only when its instance reports that.
  is_begun boolean not null default false,
  -- These two count only during a lease: when the program got the event, and the limit of which it uses a place.
  started_at bigint,
  limit_name text collate "C",
  -- True once a lease has run out, so that the event may have crashed its program. It is never leased ahead again.
  is_suspect boolean not null default false,
  -- True once a program has given it back. A postponed or interrupted job counts as begun, although it used no attempt.
  went_back boolean not null default false,
  is_parked boolean not null default false,
  lanes text[] collate "C",
  place bigint,
  -- In how many of its lanes it is not the first.
  blockers int not null default 0,
  -- Why the last attempt failed, as a string of JSON.
  error text,
  primary key (cursor, id)
) with (autovacuum_vacuum_scale_factor = 0.02);
create index ready_deliveries on "goethe".deliveries (cursor, rank)
  where due_at is null and blockers = 0 and not is_parked;
create index leased_deliveries on "goethe".deliveries (cursor, due_at) where lease is not null;
create index delayed_deliveries on "goethe".deliveries (cursor, due_at, id) where lease is null and due_at is not null;
create index limited_deliveries on "goethe".deliveries (limit_name) where lease is not null and limit_name is not null;
create index parked_deliveries on "goethe".deliveries (cursor) where is_parked;
create index replayed_deliveries on "goethe".deliveries (topic, id) where is_replay;
create index failed_deliveries on "goethe".deliveries (topic) where error is not null;

-- With `orderBy`, a delivery stands in one queue for each of its values. Only the first of a lane can end.
create table "goethe".lanes (
  cursor bigint,
  lane text collate "C",
  place bigint,
  id bigint not null,
  primary key (cursor, lane, place)
) with (autovacuum_vacuum_scale_factor = 0.02);

-- The time of a cursor never goes back, so a correction of the server's clock delays no retry and no lease.
create function "goethe".time_of(c "goethe".cursors, request jsonb) returns bigint language sql as $$
  select greatest("goethe".now(request) + c.clock_offset, c.clock_at)
$$;

create function "goethe".time_at(c "goethe".cursors, now bigint) returns bigint language sql immutable as $$
  select greatest(now + c.clock_offset, c.clock_at)
$$;

-- A delay counts as a century at most, so that the sum fits.
create function "goethe".later(at bigint, delay_ms numeric) returns bigint language sql immutable strict as $$
  select at + (least(delay_ms, 3155760000000) * 1000000)::bigint
$$;

create function "goethe".is_redacted(e "goethe".stored_events) returns boolean language sql immutable as $$
  select coalesce(starts_with(e.metadata, '{"redacted":{"at":'), false)
$$;

-- The name of a tag's lane is a hash, because a leased delivery keeps its lanes when a redaction removes the tag.
create function "goethe".lanes_of(orders text[], e "goethe".stored_events, is_replay boolean) returns text[]
language plpgsql stable as $$
begin
  return array(
    select left(encode(sha256(convert_to(tag, 'UTF8')), 'base64'), 22)
    from unnest(e.tags) tag, unnest(orders) name where name <> 'topic' and starts_with(tag, name || ':')
    union
    -- No hash contains a line break.
    select E'topic\n' || case when is_replay then e.origin_topics[1] else e.topic end
    where 'topic' = any (orders) and e.id is not null);
end $$;

-- Puts a delivery at the end of its lanes.
create function "goethe".line_up(c "goethe".cursors, inout d "goethe".deliveries, e "goethe".stored_events)
language plpgsql as $$
declare
  own text;
begin
  d.lanes := "goethe".lanes_of(c.orders, e, d.is_replay);
  d.place := nextval('"goethe".numbers');
  d.blockers := 0;
  foreach own in array d.lanes loop
    perform from "goethe".lanes l where l.cursor = c.number and l.lane = own order by l.place desc limit 1;
    d.blockers := d.blockers + found::int;
    insert into "goethe".lanes values (c.number, own, d.place, d.id);
  end loop;
end $$;

create function "goethe".add_delivery(c "goethe".cursors, e "goethe".stored_events, is_replay boolean) returns void
language plpgsql as $$
declare
  d "goethe".deliveries;
begin
  if is_replay and exists (select from "goethe".deliveries where cursor = c.number and id = e.id) then return; end if;
  d.id := e.id;
  d.is_replay := is_replay;
  if c.orders <> '{}' then d := "goethe".line_up(c, d, e); end if;
  insert into "goethe".deliveries (cursor, id, topic, sequence, is_replay, rank, lanes, place, blockers)
    values (c.number, e.id, e.topic, e.sequence, is_replay, case when is_replay then e.origin_ids[1] else e.id end,
      d.lanes, d.place, coalesce(d.blockers, 0));
end $$;

-- Takes a deleted delivery out of its lanes, so that the next one in each becomes the first.
create function "goethe".leave_lanes(d "goethe".deliveries) returns void language plpgsql as $$
declare
  own text;
begin
  foreach own in array coalesce(d.lanes, '{}') loop
    delete from "goethe".lanes l where l.cursor = d.cursor and l.lane = own and l.place = d.place;
    update "goethe".deliveries set blockers = blockers - 1 where cursor = d.cursor and id = (
      select l.id from "goethe".lanes l where l.cursor = d.cursor and l.lane = own and l.place > d.place
      order by l.place limit 1);
  end loop;
end $$;

create function "goethe".end_leases(inout c "goethe".cursors) language plpgsql as $$
begin
  update "goethe".deliveries set lease = null, due_at = null where cursor = c.number and lease is not null;
  c.moves := c.moves + 1;
  c.wakes := c.wakes + 1;
end $$;

create function "goethe".line_up_again(c "goethe".cursors, d "goethe".deliveries) returns void language plpgsql as $$
begin
  d := "goethe".line_up(c, d, (select e from "goethe".stored_events e where e.id = d.id));
  update "goethe".deliveries set lanes = nullif(d.lanes, '{}'), place = d.place, blockers = d.blockers
    where cursor = c.number and id = d.id;
end $$;

-- Call this after a change of `orders`, and after deleting deliveries that were not the first in their lanes.
create function "goethe".rebuild_lanes(inout c "goethe".cursors) language plpgsql as $$
declare
  d "goethe".deliveries;
begin
  c := "goethe".end_leases(c);
  delete from "goethe".lanes where cursor = c.number;
  for d in select * from "goethe".deliveries
    where cursor = c.number and (c.orders <> '{}' or lanes is not null) order by rank, id
  loop
    perform "goethe".line_up_again(c, d);
  end loop;
end $$;

-- Gives up all other orders. The deliveries line up as they stood, so no leased one gets behind another, and the leases last.
create function "goethe".keep_orders(inout c "goethe".cursors, wanted text[]) language plpgsql as $$
declare
  d "goethe".deliveries;
begin
  if wanted @> c.orders then return; end if;
  c.orders := array(select name from unnest(c.orders) name where name = any (wanted));
  c.wakes := c.wakes + 1;
  delete from "goethe".lanes where cursor = c.number;
  for d in select * from "goethe".deliveries where cursor = c.number and lanes is not null order by place loop
    perform "goethe".line_up_again(c, d);
  end loop;
end $$;

-- Moves `read_id` forward to an id. For one topic, it stays at an event of that topic.
create function "goethe".read_through(inout c "goethe".cursors, through bigint) language plpgsql as $$
declare
  last record;
begin
  if "goethe".is_several(c.topics) then
    c.read_id := greatest(c.read_id, through);
    return;
  end if;
  last := "goethe".topic_end(c.topics, through);
  if last.id > c.read_id then c.read_id := last.id; c.read_sequence := last.sequence; end if;
end $$;

-- Adds deliveries for the next events that match the consumer's queries. `count` is how many it has read.
create function "goethe".read_on(inout c "goethe".cursors, count_max int, mark bigint, out count int)
language plpgsql as $$
declare
  has_inherited boolean := exists (select from "goethe".inherited where cursor = c.number);
  search jsonb := "goethe".search_in(c.topics, c.query);
  e "goethe".stored_events;
  last_id bigint;
begin
  count := 0;
  if c.orders = '{}' and not has_inherited then
    -- No delivery depends on the one before, so they share an insert.
    with added as (
      insert into "goethe".deliveries (cursor, id, topic, sequence, rank)
      select c.number, id, topic, sequence, id from "goethe".find(search, c.read_id, mark, count_max) returning id)
    select count(*), max(id) into count, last_id from added;
  else
    for e in select * from "goethe".find(search, c.read_id, mark, count_max) loop
      count := count + 1;
      last_id := e.id;
      continue when has_inherited and "goethe".was_finished(c.number, e.topic, e.id);
      perform "goethe".add_delivery(c, e, false);
    end loop;
  end if;
  c := "goethe".read_through(c, case when count = count_max then last_id else mark end);
  if has_inherited then delete from "goethe".inherited where cursor = c.number and through_id <= c.read_id; end if;
end $$;

-- Moves `read_id` up to the next event that matches the query.
create function "goethe".pass_over(inout c "goethe".cursors, query jsonb) language plpgsql as $$
declare
  mark bigint := "goethe".last_mark();
begin
  c := "goethe".read_through(c,
    coalesce((select id - 1 from "goethe".find("goethe".search_in(c.topics, query), c.read_id, mark, 1)), mark));
end $$;

-- The instances of a consumer, in all processes. They bring it their queries and their orders.
--
-- Each call of an instance shows that it lives. One that is silent for too long counts as gone, and is back with its
-- next call. The row of an instance outlasts it for a while, so that its query and its order wait for its return.
--
-- The requests here have { topics, consumer, instance, query, orderBy, limit, silenceMs, absenceMs }.

create table "goethe".instances (
  cursor bigint,
  instance text collate "C",
  -- Null for all events.
  query jsonb,
  order_by text collate "C",
  limit_name text collate "C",
  -- In real time, whichever clock the log has.
  lives_until timestamptz not null,
  -- In the time of the cursor. Null until the instance has left, or another one has noticed its silence.
  left_at bigint,
  -- The number of its last call, and what became of the settlements in it.
  last_call bigint not null default 0,
  outcome jsonb,
  primary key (cursor, instance)
) with (fillfactor = 50);

create function "goethe".is_running(i "goethe".instances) returns boolean language sql stable as $$
  select i.left_at is null and i.lives_until > now()
$$;

create function "goethe".count_workers(of_cursor bigint) returns int language plpgsql stable as $$
begin
  return (select count(*) from "goethe".instances i where i.cursor = of_cursor and "goethe".is_running(i));
end $$;

-- Who wants an event: 'running' instances, only 'absent' ones, or 'nobody'.
create function "goethe".who_wants(of_cursor bigint, e "goethe".stored_events) returns text language plpgsql stable as $$
begin
  return (select case bool_or("goethe".is_running(i)) when true then 'running' when false then 'absent' else 'nobody' end
    from "goethe".instances i where i.cursor = of_cursor and "goethe".matches(i.query, e));
end $$;

-- Whether a query may leave out events that an earlier one has matched.
create function "goethe".is_narrower(query jsonb, earlier jsonb) returns boolean language sql immutable as $$
  select query is not null and exists (
    select from jsonb_to_recordset(coalesce(earlier, '[{}]')) as old (types text[], tags text[]),
      unnest(coalesce(old.types, '{null}')) as type
    where not exists (select from jsonb_to_recordset(query) as new (types text[], tags text[])
      where (new.types is null or type = any (new.types)) and (new.tags is null or old.tags @> new.tags)))
$$;

-- Call this after instances have come or were forgotten. `narrowed_after` is the position if a query was given up.
create function "goethe".gather_queries(inout c "goethe".cursors, out narrowed_after text) language plpgsql as $$
declare
  earlier jsonb := c.query;
begin
  select case when not bool_or(i.query is null) then jsonb_agg(distinct item) end into c.query
    from "goethe".instances i left join jsonb_array_elements(i.query) item on true where i.cursor = c.number;
  if c.team is not null and "goethe".is_narrower(c.query, earlier) then
    narrowed_after := ("goethe".position_of(c)).id;
  end if;
  -- See `take_over`.
  if c.hold and c.query is distinct from earlier then perform "goethe".lock_log(); end if;
  update "goethe".deliveries set is_parked = false where cursor = c.number and is_parked;
  if found then c.wakes := c.wakes + 1; end if;
end $$;

-- Adds the instance of a request. If it is the first, it replaces the queries and the orders of all earlier ones.
create function "goethe".enlist(inout c "goethe".cursors, request jsonb, is_first boolean, out narrowed_after text)
language plpgsql as $$
declare
  own_order text[] := array_remove(array[request->>'orderBy'], null);
  gathered record;
begin
  delete from "goethe".instances i where i.cursor = c.number and i.instance <> request->>'instance'
    and (is_first or (not "goethe".is_running(i)
      and (i.query, i.order_by) is not distinct from (request->'query', request->>'orderBy')));
  insert into "goethe".instances (cursor, instance, query, order_by, limit_name, lives_until)
    values (c.number, request->>'instance', request->'query', request->>'orderBy', request->'limit'->>'name',
      now() + (request->>'silenceMs')::int * interval '1 ms')
    on conflict (cursor, instance) do update set lives_until = excluded.lives_until, left_at = null;
  if not c.orders @> own_order or (is_first and c.orders <> own_order) then
    c.orders := case when is_first then own_order else c.orders || own_order end;
    c := "goethe".rebuild_lanes(c);
  end if;
  gathered := "goethe".gather_queries(c);
  c := gathered.c;
  narrowed_after := gathered.narrowed_after;
end $$;

-- Notices silent instances, and gives up the queries and the orders of those that have been away for { absenceMs }.
create function "goethe".review_instances(inout c "goethe".cursors, request jsonb, out narrowed_after text)
language plpgsql as $$
declare
  gathered record;
begin
  update "goethe".instances set left_at = c.clock_at where cursor = c.number and left_at is null and lives_until <= now();
  delete from "goethe".instances
    where cursor = c.number and "goethe".later(left_at, (request->>'absenceMs')::int) <= c.clock_at;
  if not found then return; end if;
  c := "goethe".keep_orders(c, array(select order_by from "goethe".instances where cursor = c.number));
  gathered := "goethe".gather_queries(c);
  c := gathered.c;
  narrowed_after := gathered.narrowed_after;
end $$;

-- No instance could call while the server was down. So the first call afterwards gives all of them { returnMs }.
create function "goethe".outlast_restart(inout c "goethe".cursors, request jsonb) language plpgsql as $$
declare
  return_ms int := request->>'returnMs';
begin
  c.server_start := pg_postmaster_start_time();
  update "goethe".instances set lives_until = greatest(lives_until, now() + return_ms * interval '1 ms')
    where cursor = c.number and left_at is null;
  update "goethe".deliveries set due_at = greatest(due_at, "goethe".later("goethe".time_of(c, request), return_ms))
    where cursor = c.number and lease is not null;
end $$;

-- Gives a consumer its first position { from }, or the progress that it inherits. Then the { instance } joins it,
-- if there is one. Answers { team, moves, warning, narrowedAfter }, or { waits, change } while it cannot inherit yet,
-- or { isOvertaken } if the caller must ask again.
create function "goethe".join_consumer(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  sources bigint[] := "goethe".sources_of(request);
  c "goethe".cursors;
  waits boolean;
  is_new boolean;
  warning text;
  place record;
  step record;
  narrowed_after text;
begin
  if sources = '{}' then
    perform "goethe".share_cursors();
    -- An heir may have come first. Two calls that both added the lock of all cursors to the shared one would deadlock.
    if "goethe".sources_of(request) <> '{}' then return '{"isOvertaken": true}'; end if;
  else
    waits := "goethe".have_workers(sources);
    if not waits then
      perform "goethe".lock_cursors();
      sources := "goethe".sources_of(request);
      waits := "goethe".have_workers(sources);
    end if;
    if waits then
      if jsonb_exists(request, 'isFromEnd') then perform "goethe".keep_end(request); end if;
      return jsonb_build_object('waits', true, 'change', "goethe".last_change());
    end if;
  end if;
  c := "goethe".lock_cursor(request, true);
  is_new := c.updated_at = 0;
  if is_new then
    place := "goethe".place_before(c.topics, case
      when jsonb_exists(request, 'isFromEnd') and c.kept_end is not null and sources <> '{}'
      then jsonb_build_object('id', c.kept_end + 1) else request->'from' end);
    c.read_id := place.id;
    c.read_sequence := place.sequence;
    c.start_id := place.id;
    c.updated_at := "goethe".now(request);
  end if;
  if sources <> '{}' then
    if is_new or not "goethe".has_skipped_backlog(c, sources) then
      if "goethe".narrows_sources(request->'query', sources) then warning := 'narrowerHeir'; end if;
      c := "goethe".inherit(c, sources, is_new);
    else warning := 'startedTooLate';
    end if;
  elsif is_new and exists (select from "goethe".namesakes(c.topics, c.consumer)) then
    warning := 'startsAnew';
  end if;
  if jsonb_exists(request, 'instance') then
    if c.server_start <> pg_postmaster_start_time() then c := "goethe".outlast_restart(c, request); end if;
    step := "goethe".enlist(c, request, "goethe".count_workers(c.number) = 0);
    c := step.c;
    narrowed_after := step.narrowed_after;
    c.last_use := nextval('"goethe".numbers');
    c.team := coalesce(c.team, c.last_use);
    c.session := c.team;
  end if;
  perform "goethe".save_cursor(c);
  if is_new or sources <> '{}' or jsonb_exists(request, 'instance') then perform "goethe".note_change(); end if;
  return jsonb_build_object('team', c.team, 'moves', c.moves, 'warning', warning, 'narrowedAfter', narrowed_after);
end $$;

-- Answers the last { change }, and as { wakes } whether each of the { waiters } has a reason to call. A waiter has the
-- { name } of its cursor, and the { team, moves, wakes, isPaused } that it knows. One with a { limit } is that of
-- `limit_wakes`.
create function "goethe".wakes_of(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  return jsonb_build_object('change', "goethe".last_change(), 'wakes', array(
    select coalesce((select case
        when c.team is distinct from (waiter->>'team')::bigint
          or c.moves <> (waiter->>'moves')::bigint or c.wakes <> (waiter->>'wakes')::bigint
          or c.is_paused <> (waiter->>'isPaused')::boolean then true
        when jsonb_exists(waiter, 'limit') then "goethe".limit_wakes(waiter, c, "goethe".now(request))
        else false end
      from "goethe".cursors c where c.name = waiter->>'name'), true)
    from jsonb_array_elements(request->'waiters') waiter));
end $$;

-- `inheritProgress`: a consumer with new topics continues from the cursors that its name has with other topics.
--
-- The heir reads from the first event that one of these sources has not finished, and skips what they have finished.
-- `cursors.sources` has the `last_use` of each source at that time, so the heir inherits again only after a source was
-- used again. `cursors.start_id` is where a cursor began that had nothing to inherit.
-- `cursors.kept_end` is the last id at the time when an heir with `from: 'end'` first had to wait.

-- Events that a cursor skips: those after `after_id` and up to `through_id` that are not in `open_ids`, and whose topic
-- belongs to each name in `within` and to none in `outside`. The row goes once the cursor has passed them.
create table "goethe".inherited (
  cursor bigint,
  number bigint default nextval('"goethe".numbers'),
  within text[] collate "C" not null,
  outside text[] collate "C" not null default '{}',
  after_id bigint not null default 0,
  through_id bigint not null,
  open_ids bigint[] not null default '{}',
  primary key (cursor, number)
);

create function "goethe".was_finished(by_cursor bigint, topic text, id bigint) returns boolean
language plpgsql stable as $$
begin
  return exists (select from "goethe".inherited i where i.cursor = by_cursor and id > i.after_id and id <= i.through_id
    and not exists (select from unnest(i.within) topics where not "goethe".reads(topics, topic))
    and not exists (select from unnest(i.outside) topics where "goethe".reads(topics, topic))
    and id <> all (i.open_ids));
end $$;

-- Whether the first name has all topics of the second one.
create function "goethe".covers(topics text, others text) returns boolean language sql immutable as $$
  select coalesce((select bool_and("goethe".reads(topics, topic)) from unnest("goethe".list_in(others)) topic),
    "goethe".list_in(topics) is null and starts_with(substr(others, 3), substr(topics, 3)))
$$;

create function "goethe".share_topics(topics text, others text) returns boolean language sql immutable as $$
  select "goethe".covers(topics, others) or "goethe".covers(others, topics)
    or exists (select from unnest("goethe".list_in(others)) topic where "goethe".reads(topics, topic))
    or exists (select from unnest("goethe".list_in(topics)) topic where "goethe".reads(others, topic))
$$;

-- The other cursors of a consumer's name that have a position and share a topic with these topics.
create function "goethe".namesakes(of_topics text, of_consumer text) returns setof "goethe".cursors
language plpgsql stable as $$
begin
  -- One name may have a cursor for each of very many topics, and only one of those can share a single topic.
  return query select * from "goethe".cursors c
    where c.consumer = of_consumer
      and c.topics >= case when "goethe".is_several(of_topics) then '' else '*' end
      and c.topics < case when "goethe".is_several(of_topics) then "goethe".prefix_end('') else '*;' end
      and c.topics <> of_topics and c.updated_at > 0 and "goethe".share_topics(of_topics, c.topics);
end $$;

create function "goethe".has_inherited(heir "goethe".cursors, source "goethe".cursors) returns boolean
language sql immutable as $$
  select coalesce((heir.sources->>source.topics)::bigint = source.last_use, false)
$$;

-- The cursors from which the consumer of a request has yet to inherit. Without { inherits }, a consumer only takes its
-- progress back from its own heirs, as after a rollback.
create function "goethe".sources_of(request jsonb) returns bigint[] language plpgsql stable as $$
declare
  c "goethe".cursors := "goethe".cursor_of(request);
  inherits boolean := jsonb_exists(request, 'inherits');
begin
  return array(select other.number from "goethe".namesakes(request->>'topics', request->>'consumer') other
    where not "goethe".has_inherited(c, other) and (inherits or case
      when c.updated_at > 0 then "goethe".has_inherited(other, c)
      else jsonb_exists(other.sources, request->>'topics') end));
end $$;

create function "goethe".have_workers(numbers bigint[]) returns boolean language plpgsql stable as $$
begin
  return exists (select from unnest(numbers) number where "goethe".count_workers(number) > 0);
end $$;

-- Whether a row only has `kept_end`, and is no cursor yet.
create function "goethe".waits_to_inherit(c "goethe".cursors) returns boolean language sql immutable as $$
  select c.updated_at = 0 and c.kept_end is not null
$$;

-- The added topics of an heir get events while it waits, and its process may restart meanwhile.
create function "goethe".keep_end(request jsonb) returns void language plpgsql as $$
declare
  c "goethe".cursors := "goethe".lock_cursor(request, true);
begin
  update "goethe".cursors set kept_end = "goethe".last_mark() where number = c.number and updated_at = 0 and kept_end is null;
end $$;

-- Whether an heir with this query may pass over events that the sources with these numbers have wanted.
create function "goethe".narrows_sources(heir_query jsonb, numbers bigint[]) returns boolean language plpgsql stable as $$
begin
  return heir_query is not null and exists (select from "goethe".cursors source where source.number = any (numbers)
    and ("goethe".is_narrower(heir_query, source.query) or exists (
      select from "goethe".deliveries d where d.cursor = source.number and not d.is_replay
        and exists (select from "goethe".stored_events e where e.id = d.id and not "goethe".matches(heir_query, e) offset 0))));
end $$;

-- Whether a cursor has begun behind an event that one of the sources with these numbers has not finished.
create function "goethe".has_skipped_backlog(c "goethe".cursors, numbers bigint[]) returns boolean
language plpgsql stable as $$
begin
  return exists (select from "goethe".cursors source,
    "goethe".find("goethe".search_in(source.topics, null), ("goethe".position_of(source)).id, c.start_id, 1)
    where source.number = any (numbers)
      and not jsonb_exists(source.sources, c.topics) and not jsonb_exists(c.sources, source.topics));
end $$;

-- A new heir stands at its `from`. The caller has the lock of all cursors.
create function "goethe".inherit(inout c "goethe".cursors, numbers bigint[], is_new boolean) language plpgsql as $$
declare
  source "goethe".cursors;
  e "goethe".stored_events;
  first_id bigint;
begin
  -- The heir may hold events, and dead letters move.
  perform "goethe".lock_log();
  if is_new then
    select min(("goethe".position_of(s)).id) into first_id from "goethe".cursors s where s.number = any (numbers);
    -- Only the added topics start at `from`.
    insert into "goethe".inherited (cursor, within, outside, through_id)
      select c.number, '{}', array_agg(s.topics), c.read_id from "goethe".cursors s where s.number = any (numbers);
    perform from "goethe".cursors s where s.number = any (numbers) and "goethe".covers(s.topics, c.topics);
    if not found then first_id := least(first_id, c.read_id); end if;
    c.read_id := 0;
    c.read_sequence := 0;
    c.start_id := 0;
    c := "goethe".read_through(c, first_id);
  end if;
  for source in select * from "goethe".cursors where number = any (numbers) loop
    insert into "goethe".inherited (cursor, within, through_id, open_ids)
      values (c.number, array[source.topics], source.read_id,
        array(select id from "goethe".deliveries where cursor = source.number and not is_replay));
    insert into "goethe".inherited (cursor, within, outside, after_id, through_id, open_ids)
      select c.number, i.within || source.topics, i.outside, i.after_id, i.through_id, i.open_ids
      from "goethe".inherited i where i.cursor = source.number;
    for e in select x.* from "goethe".deliveries d, lateral (select * from "goethe".stored_events where id = d.id offset 0) x
      where d.cursor = source.number and d.is_replay and "goethe".reads(c.topics, x.origin_topics[1])
    loop
      delete from "goethe".deliveries where cursor = source.number and id = e.id;
      perform "goethe".add_delivery(c, e, true);
    end loop;
    c.hold := c.hold or source.hold;
    c.is_paused := c.is_paused or source.is_paused;
    c.sources := c.sources || jsonb_build_object(source.topics, source.last_use);
    if "goethe".covers(c.topics, source.topics) then perform "goethe".drop_cursor(source);
    else
      -- A worker that was only silent must not go on beside the heir.
      if source.team is not null then source.team := nextval('"goethe".numbers'); end if;
      perform "goethe".save_cursor("goethe".rebuild_lanes(source));
    end if;
  end loop;
  delete from "goethe".deliveries d
    where d.cursor = c.number and not d.is_replay and "goethe".was_finished(c.number, d.topic, d.id);
  if found then c := "goethe".rebuild_lanes(c); end if;
  c.wakes := c.wakes + 1;
end $$;

-- Dead letters. One commit appends a letter and deletes its delivery. A replay adds a delivery of the letter for its
-- consumer alone, and notes in the same commit that the letter is settled, so that none goes back twice.
--
-- The cursor 'dead-letter-replay' of a dead-letter topic stands behind its settled letters. The notes themselves
-- outlive that cursor. Every change of `letters` has the lock of the log.

create table "goethe".letters (
  topic text collate "C",
  id bigint,
  sequence bigint not null,
  -- The cursor that gave the event up, and the event's topic.
  consumer text collate "C" not null,
  consumer_topics text collate "C" not null,
  origin_topic text collate "C" not null,
  -- True after a replay or a discard.
  is_settled boolean not null,
  primary key (topic, id)
);
create index on "goethe".letters (consumer) where not is_settled;

-- Appends the dead letter { topic, metadata, originTopics, originIds } of a stored event, unless that is gone. The
-- rest comes from the event's row. The caller holds the lock, and sets a mark afterwards.
create function "goethe".store_letter(c "goethe".cursors, event_id bigint, letter jsonb, now bigint) returns void
language plpgsql as $$
declare
  letter_id bigint := greatest("goethe".last_id() + 1, now);
  e "goethe".stored_events;
  sequence bigint;
begin
  select * into e from "goethe".stored_events where id = event_id;
  if not found then return; end if;
  sequence := "goethe".store(letter->>'topic', letter_id, jsonb_build_array(jsonb_build_array(
    e.type, array_to_string(array(select tag from unnest(e.tags) tag where tag >= ' '), E'\t'), letter->'metadata',
    0, octet_length(e.payload), letter->'originTopics', letter->'originIds')), e.payload, 0);
  insert into "goethe".letters values (
    letter->>'topic', letter_id, sequence, c.consumer, c.topics, split_part(letter->>'originTopics', E'\t', 1), false);
end $$;

-- The cursors of a consumer's name that have a position and read a topic.
create function "goethe".readers_of(of_consumer text, topic text) returns "goethe".cursors[] language plpgsql stable as $$
begin
  return array(
    select c from "goethe".cursors c where c.consumer = of_consumer and c.topics = topic and c.updated_at > 0
    union all
    select c from "goethe".cursors c where c.consumer = of_consumer and c.topics >= '*' and c.topics < '*;'
      and "goethe".is_several(c.topics) and "goethe".reads(c.topics, topic) and c.updated_at > 0);
end $$;

-- The cursor to which a dead letter belongs today. That is the one that gave it up. If that was deleted, or another one
-- has inherited from it, it is the most recent cursor with the same name that reads the event's topic.
create function "goethe".owner_of(of_consumer text, consumer_topics text, origin_topic text) returns "goethe".cursors
language plpgsql stable as $$
declare
  readers "goethe".cursors[] := "goethe".readers_of(of_consumer, origin_topic);
begin
  return (select readers[n] from generate_subscripts(readers, 1) n
    order by exists (select from unnest(readers) heir where "goethe".has_inherited(heir, readers[n])),
      (readers[n]).topics <> consumer_topics, (readers[n]).updated_at desc
    limit 1);
end $$;

-- Why a dead letter cannot go back to its owner; null if it can.
create function "goethe".refusal_of_letter(owner "goethe".cursors, e "goethe".stored_events) returns text
language plpgsql stable as $$
begin
  if owner.number is null then return 'noConsumer'; end if;
  if "goethe".count_workers(owner.number) > 0 then
    return case when not "goethe".is_redacted(e) and "goethe".who_wants(owner.number, e) = 'nobody' then 'noWorker' end;
  end if;
  return case when "goethe".have_workers(array(
    select number from unnest("goethe".readers_of(owner.consumer, e.origin_topics[1])))) then 'otherTopics' end;
end $$;

-- Settles the letters that the cursor of notes has passed, and moves it past the settled ones that follow.
create function "goethe".pass_letters(inout notes "goethe".cursors) language plpgsql as $$
declare
  -- The row of the cursor still has its earlier place.
  before bigint := (select read_id from "goethe".cursors where number = notes.number);
  letter "goethe".letters;
begin
  perform "goethe".lock_log();
  update "goethe".letters set is_settled = true where topic = notes.topics and id > before and id <= notes.read_id;
  -- This passes trimmed events.
  notes := "goethe".read_through(notes, notes.read_id);
  for letter in select * from "goethe".letters where topic = notes.topics and id > notes.read_id order by id loop
    exit when not letter.is_settled or letter.sequence <> notes.read_sequence + 1;
    notes.read_id := letter.id;
    notes.read_sequence := letter.sequence;
  end loop;
end $$;

-- Replays or { discards } up to { limit } of the { letters } of a { topic }, each of which is { id, consumer, topics }.
-- Answers their { count }, and those that stay as { refused }: [index, the refusal, the owner's topics].
create function "goethe".settle_letters(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  notes_name jsonb := jsonb_build_object('topics', request->'topic', 'consumer', 'dead-letter-replay');
  count_max numeric := request->>'limit';
  notes "goethe".cursors;
  letter record;
  e "goethe".stored_events;
  owner "goethe".cursors;
  refusal text;
  owners bigint[] := '{}';
  count int := 0;
  outside int := 0;
  refused jsonb[] := '{}';
begin
  perform "goethe".lock_cursors();
  perform "goethe".lock_log();
  notes := "goethe".cursor_of(notes_name);
  for letter in select * from rows from (jsonb_to_recordset(request->'letters') as (id bigint, consumer text, topics text))
    with ordinality
  loop
    exit when count >= count_max;
    select * into e from "goethe".stored_events where id = letter.id;
    continue when not found;
    owner := "goethe".owner_of(letter.consumer, letter.topics, e.origin_topics[1]);
    if not "goethe".are_among(coalesce(owner.topics, letter.topics), request->'within') then
      outside := outside + 1;
      continue;
    end if;
    continue when e.id <= notes.read_id
      or exists (select from "goethe".letters l where l.topic = e.topic and l.id = e.id and l.is_settled);
    if not jsonb_exists(request, 'discards') then
      refusal := "goethe".refusal_of_letter(owner, e);
      if refusal is not null then
        refused := refused || jsonb_build_array(letter.ordinality - 1, refusal, owner.topics);
        continue;
      end if;
      perform "goethe".add_delivery(owner, e, true);
      owners := owners || owner.number;
    end if;
    insert into "goethe".letters values (e.topic, e.id, e.sequence, letter.consumer, letter.topics, e.origin_topics[1], true)
      on conflict (topic, id) do update set is_settled = true;
    count := count + 1;
  end loop;
  if count > 0 then
    update "goethe".cursors set wakes = wakes + 1 where number = any (owners);
    notes := "goethe".pass_letters("goethe".lock_cursor(notes_name, true));
    notes.updated_at := "goethe".now(request);
    perform "goethe".save_cursor(notes), "goethe".note_change();
  end if;
  return jsonb_build_object('count', count, 'outside', outside, 'refused', refused);
end $$;

-- The replayed letters that a cursor has not handled count as failed again. The caller has the lock of all cursors.
create function "goethe".withdraw_letters(c "goethe".cursors) returns void language plpgsql as $$
declare
  d "goethe".deliveries;
begin
  for d in select * from "goethe".deliveries where cursor = c.number and is_replay order by id loop
    perform "goethe".lock_log();
    update "goethe".letters set is_settled = false where topic = d.topic and id = d.id;
    continue when not found;
    update "goethe".cursors set read_id = ("goethe".topic_end(d.topic, d.id - 1)).id, read_sequence = d.sequence - 1
      where name = d.topic || ':dead-letter-replay' and read_id >= d.id;
  end loop;
end $$;

-- Limits that several consumers share: on the jobs that run at once, on the rate of their starts, or on both.
--
-- A place in use is a lease that names the limit and has not run out. Nothing counts places beside the leases, so
-- whatever ends a lease frees its place. Only a call of `consume` takes places. It locks the row of the limit, after
-- the row of its own cursor and before the log. It reads the rows of other cursors, but never locks them.
--
-- A call leaves free places to its rivals: the other workers that come first, ask for events, and have
-- work. The place is then on offer. A rival that does not call in time may be dead, and is passed over until it does.
--
-- The requests here have { limit: { name, concurrency, count, perMs, priority, offerMs, askAgainMs } }.

create table "goethe".limits (
  name text collate "C" primary key,
  -- The jobs that have started under a rate.
  starts bigint not null default 0,
  -- As for a cursor; see `time_of`.
  clock_at bigint not null default 0,
  clock_offset bigint not null default 0,
  given_time jsonb,
  -- When the last start leaves its window, in the time of the limit.
  kept_until bigint not null default 0
) with (fillfactor = 50);

-- One row for each call that has started jobs within the window of a rate, so there are at most `count` rows.
create table "goethe".limit_starts (
  name text collate "C",
  at bigint,
  -- The `starts` of the limit before this call.
  earlier bigint,
  primary key (name, at, earlier)
) with (autovacuum_vacuum_scale_factor = 0.02);

-- How each worker defines the limit, and what it asks for. Every change has the lock of the limit.
create table "goethe".limit_workers (
  name text collate "C",
  instance text collate "C",
  cursor bigint not null,
  concurrency bigint,
  count bigint,
  per_ms bigint,
  priority bigint not null,
  -- The events that its program waits for.
  wanted int not null,
  -- A program may wait for its ack before it asks again. For a moment, no lower priority gets the places it has freed.
  freed int not null,
  -- These two are in the time of the limit. So with a manual clock, the machine's speed does not decide who goes first.
  freed_until bigint,
  offer_until bigint,
  primary key (name, instance)
) with (fillfactor = 50);

create function "goethe".limit_time(l "goethe".limits, now bigint) returns bigint language sql immutable as $$
  select greatest(now + l.clock_offset, l.clock_at)
$$;

create function "goethe".lock_limit(request jsonb) returns "goethe".limits language plpgsql as $$
declare
  l "goethe".limits;
  now bigint;
begin
  loop
    select * into l from "goethe".limits where name = request->'limit'->>'name' for no key update;
    exit when found;
    insert into "goethe".limits (name) values (request->'limit'->>'name') on conflict do nothing;
  end loop;
  request := "goethe".with_newest_time(request, l.given_time);
  l.given_time := "goethe".given_time(request);
  now := "goethe".now(request);
  l.clock_at := "goethe".limit_time(l, now);
  l.clock_offset := l.clock_at - now;
  return l;
end $$;

create function "goethe".live_workers(of_limit text) returns setof "goethe".limit_workers language sql stable as $$
  select w.* from "goethe".limit_workers w, lateral (select from "goethe".instances i
    where i.cursor = w.cursor and i.instance = w.instance and "goethe".is_running(i) offset 0) live
  where w.name = of_limit
$$;

create function "goethe".places_in_use(of_limit text, now bigint) returns bigint language plpgsql stable as $$
begin
  return (select count(*) from "goethe".deliveries d where d.limit_name = of_limit and d.lease is not null
    and d.due_at > (select "goethe".time_at(c, now) from "goethe".cursors c where c.number = d.cursor));
end $$;

-- How many jobs may start by the definitions of all live workers. If a rate allows none, `due_ms` is the time until a
-- start leaves its window.
create function "goethe".free_places(l "goethe".limits, now bigint, out places bigint, out due_ms bigint)
language plpgsql stable as $$
declare
  limit_now bigint := "goethe".limit_time(l, now);
  concurrency bigint;
begin
  select min(w.concurrency), min(w.count - coalesce(l.starts - first.earlier, 0)),
    max(ceil(("goethe".later(first.at, w.per_ms) - limit_now) / 1e6)) filter (where l.starts - first.earlier >= w.count)
  into concurrency, places, due_ms
  from "goethe".live_workers(l.name) w left join lateral (
    select s.at, s.earlier from "goethe".limit_starts s
    where s.name = l.name and s.at > limit_now - "goethe".later(0, w.per_ms) order by s.at, s.earlier limit 1) first on true;
  if concurrency is not null then places := least(places, concurrency - "goethe".places_in_use(l.name, now)); end if;
  places := greatest(places, 0);
end $$;

-- How many events a worker could get now, up to `count_max`. It counts too many while the consumer has not read events
-- that must wait in a lane. The worker reads them when it answers its offer.
create function "goethe".count_work(c "goethe".cursors, of_instance text, count_max int, now bigint) returns int
language plpgsql stable as $$
declare
  own_query jsonb := (select query from "goethe".instances where cursor = c.number and instance = of_instance);
  cursor_now bigint := "goethe".time_at(c, now);
begin
  return (select count(*) from (
    (select id from "goethe".open_deliveries(c.number, own_query)
      where due_at is null and blockers = 0 and not is_parked order by rank)
    union all
    (select id from "goethe".open_deliveries(c.number, own_query)
      where lease is null and due_at <= cursor_now order by due_at)
    union all
    (select id from "goethe".open_deliveries(c.number, own_query)
      where lease is not null and due_at <= cursor_now order by due_at)
    union all
    select id from "goethe".find("goethe".search_in(c.topics, own_query), c.read_id, "goethe".last_mark(), count_max)
    limit count_max) work);
end $$;

-- How many places the rivals of a worker can use, and which of them have no offer yet. Among equal priorities, the
-- consumer comes first whose last turn is the oldest. It leaves out the consumers for which no `free` place remains.
create function "goethe".rivals_of(own "goethe".limit_workers, own_turn bigint, free bigint, now bigint, limit_now bigint,
  out places int, out unaware text[]) language plpgsql stable as $$
declare
  rival record;
  -- The workers of one consumer share its work. This has their places so far, by the number of the cursor.
  by_cursor jsonb := '{}';
  before int;
  after int;
begin
  places := 0;
  for rival in
    select c, w.cursor, w.instance, w.wanted > 0 and w.offer_until is null as is_unaware,
      w.wanted + case when w.priority > own.priority and w.freed_until > limit_now then w.freed else 0 end as claim
    from "goethe".live_workers(own.name) w,
      lateral (select c from "goethe".cursors c where c.number = w.cursor offset 0) consumer
    where not (c).is_paused and coalesce(w.offer_until > limit_now, true)
      and (-w.priority, (c).turn, w.cursor) < (-own.priority, own_turn, own.cursor)
    order by w.priority desc, (c).turn, w.cursor
  loop
    continue when rival.claim = 0;
    before := coalesce((by_cursor->>rival.cursor::text)::int, 0);
    exit when places >= free and before = 0;
    after := "goethe".count_work(rival.c, rival.instance, before + rival.claim, now);
    if after > 0 and rival.is_unaware then unaware := unaware || rival.instance; end if;
    continue when after <= before;
    places := places + after - before;
    by_cursor := by_cursor || jsonb_build_object(rival.cursor, after);
  end loop;
end $$;

-- Notes how a worker defines the limit, how many events it wants, and how many places it has just freed.
create function "goethe".claim_places(c "goethe".cursors, request jsonb, limit_now bigint) returns "goethe".limit_workers
language plpgsql as $$
declare
  given jsonb := request->'limit';
  ended int := (select count(*) from jsonb_array_elements(request->'settlements') s where s->>'action' <> 'extend');
  asked int := request->>'wanted';
  own "goethe".limit_workers;
begin
  if request->>'call' = '1' then perform "goethe".forget_workers(given->>'name'); end if;
  insert into "goethe".limit_workers as w (name, instance, cursor, concurrency, count, per_ms, priority, wanted, freed)
    values (given->>'name', request->>'instance', c.number, (given->>'concurrency')::bigint, (given->>'count')::bigint,
      (given->>'perMs')::bigint, (given->>'priority')::bigint, asked, 0)
  on conflict (name, instance) do update set cursor = c.number, wanted = asked, offer_until = null,
    freed = greatest(
      case when w.freed_until > limit_now then w.freed else 0 end + ended - greatest(asked - w.wanted, 0), 0),
    freed_until = case when ended = 0 then w.freed_until
      else "goethe".later(limit_now, (given->>'askAgainMs')::int) end
  returning * into own;
  return own;
end $$;

-- How many of the { wanted } events the caller may lease.
create function "goethe".grant_places(l "goethe".limits, c "goethe".cursors, request jsonb, now bigint) returns int
language plpgsql as $$
declare
  own "goethe".limit_workers := "goethe".claim_places(c, request, l.clock_at);
  free bigint;
  rivals record;
begin
  if own.wanted = 0 or c.is_paused then return 0; end if;
  free := ("goethe".free_places(l, now)).places;
  if free = 0 then return 0; end if;
  rivals := "goethe".rivals_of(own, c.turn, free, now, "goethe".limit_time(l, now));
  if free - rivals.places >= own.wanted then return own.wanted; end if;
  update "goethe".limit_workers set offer_until = "goethe".later(l.clock_at, (request->'limit'->>'offerMs')::int)
    where name = l.name and instance = any (rivals.unaware);
  if found then perform "goethe".note_change(); end if;
  return greatest(free - rivals.places, 0);
end $$;

-- Notes that the caller has started so many jobs. Answers { limitDiffers } if a live worker has another definition. If the
-- limit has held the caller back, it also answers { isHeldBack, dueMs }.
create function "goethe".use_places(l "goethe".limits, request jsonb, started int, is_held_back boolean, now bigint)
returns jsonb language plpgsql as $$
declare
  window_ms bigint := (select max(per_ms) from "goethe".live_workers(l.name));
  own "goethe".limit_workers;
begin
  update "goethe".limit_workers set wanted = wanted - started
    where name = l.name and instance = request->>'instance' returning * into own;
  if started > 0 and window_ms is not null then
    delete from "goethe".limit_starts where name = l.name and at <= l.clock_at - "goethe".later(0, window_ms);
    insert into "goethe".limit_starts values (l.name, l.clock_at, l.starts);
    l.starts := l.starts + started;
    l.kept_until := "goethe".later(l.clock_at, window_ms);
  end if;
  update "goethe".limits set starts = l.starts, kept_until = l.kept_until, clock_at = l.clock_at,
    clock_offset = l.clock_offset, given_time = l.given_time where name = l.name;
  return jsonb_build_object('limitDiffers', exists (select from "goethe".live_workers(l.name) w
      where (w.concurrency, w.count, w.per_ms) is distinct from (own.concurrency, own.count, own.per_ms)))
    || case when is_held_back
      then jsonb_build_object('isHeldBack', true, 'dueMs', ("goethe".free_places(l, now)).due_ms) else '{}' end;
end $$;

-- Whether the limit gives the waiting worker { limit, instance, isHeldBack } a reason to call: it must answer an offer,
-- can get a place, or must make an offer.
create function "goethe".limit_wakes(waiter jsonb, c "goethe".cursors, now bigint) returns boolean
language plpgsql stable as $$
declare
  own "goethe".limit_workers;
  l "goethe".limits;
  free bigint;
  rivals record;
begin
  select * into own from "goethe".limit_workers where name = waiter->>'limit' and instance = waiter->>'instance';
  if not found or own.offer_until is not null then return true; end if;
  if not jsonb_exists(waiter, 'isHeldBack') then return false; end if;
  select * into l from "goethe".limits where name = own.name;
  -- The clock was set back. The time of the limit stands still until a call notes that.
  if now + l.clock_offset < l.clock_at then return true; end if;
  free := ("goethe".free_places(l, now)).places;
  if free = 0 then return false; end if;
  rivals := "goethe".rivals_of(own, c.turn, free, now, "goethe".limit_time(l, now));
  return free > rivals.places or rivals.unaware is not null;
end $$;

-- The limit of a consumer's live workers, with the strictest of all its definitions. Null if they have none.
create function "goethe".describe_limit(c "goethe".cursors, now bigint) returns jsonb language plpgsql stable as $$
declare
  own "goethe".limit_workers;
begin
  select w.* into own from "goethe".instances i,
    lateral (select * from "goethe".limit_workers where name = i.limit_name and instance = i.instance offset 0) w
  where i.cursor = c.number and "goethe".is_running(i) order by w.priority desc, w.name limit 1;
  if not found then return null; end if;
  select min(concurrency) over (), count, per_ms into own.concurrency, own.count, own.per_ms
    from "goethe".live_workers(own.name) order by count::numeric / per_ms, count limit 1;
  return jsonb_strip_nulls(jsonb_build_object('name', own.name, 'concurrency', own.concurrency, 'count', own.count,
    'perMs', own.per_ms, 'priority', own.priority, 'running', "goethe".places_in_use(own.name, now)));
end $$;

-- Forgets the workers that have gone. The caller has the lock of the limit.
create function "goethe".forget_workers(of_limit text) returns void language plpgsql as $$
begin
  delete from "goethe".limit_workers
    where name = of_limit and instance <> all (array(select instance from "goethe".live_workers(of_limit)));
end $$;

-- Deletes the limits that have no worker, and no start within their window. It waits for no lock.
create function "goethe".tidy_limits(now bigint) returns void language plpgsql as $$
declare
  unused text;
begin
  for unused in select name from "goethe".limits l
    where l.kept_until <= "goethe".limit_time(l, now) and not exists (select from "goethe".live_workers(l.name))
    for update skip locked
  loop
    -- A worker may have come before the lock.
    continue when exists (select from "goethe".live_workers(unused));
    delete from "goethe".limit_workers where name = unused;
    delete from "goethe".limit_starts where name = unused;
    delete from "goethe".limits where name = unused;
  end loop;
end $$;

-- The one call that a running worker repeats. It stores the worker's acks, nacks and extensions, and leases its
-- next events.
-- The workers of a consumer take turns by locking the row of its cursor.
--
-- A worker sends one call at a time, and numbers them. After a lost answer it sends the same call again. The
-- repetition changes nothing, and gets the stored outcome and the same leases.
--
-- A lease that the program waits for begins an attempt, so an event that crashes its program uses up its attempts.
-- A fast program also gets leases ahead. They begin no attempt until a later call says so, and therefore a crash
-- costs them none. A last attempt is never leased ahead, and neither is an event that a crash has interrupted.
-- A worker with a limit leases nothing ahead; see job-limits.sql.

-- The end or the extension of a lease.
create type "goethe".settlement as (
  id bigint,
  lease text collate "C",
  -- 'ack', 'bury', 'return' or 'extend'.
  action text,
  -- The attempts that have begun, including this one if the program has got the event.
  attempts int,
  -- For 'return': the delay of the retry, or null if the program never got the event. For 'extend': the new timeout.
  delay_ms numeric,
  error text,
  -- For 'bury'; see `store_letter`.
  letter jsonb
);

-- Applies one settlement. Returns null, or why not: the lease has 'ended', or the letter quotes a 'redacted' event.
create function "goethe".settle(c "goethe".cursors, s "goethe".settlement) returns text language plpgsql as $$
declare
  d "goethe".deliveries;
  is_whole boolean;
begin
  if s.error is not null or s.action = 'bury' then
    select not "goethe".is_redacted(e) into is_whole from "goethe".stored_events e where e.id = s.id;
    if not is_whole and (s.letter->'isWhole')::boolean then return 'redacted'; end if;
  end if;
  -- `lease || ''` keeps the planner away from the index of leases.
  if s.action in ('ack', 'bury') then
    delete from "goethe".deliveries where cursor = c.number and id = s.id and lease || '' = s.lease returning * into d;
    if not found then return 'ended'; end if;
    if d.lanes is not null then perform "goethe".leave_lanes(d); end if;
  else
    update "goethe".deliveries set attempts = s.attempts,
      lease = case when s.action = 'extend' then lease end,
      started_at = coalesce(started_at, c.clock_at - c.clock_offset),
      due_at = "goethe".later(c.clock_at, nullif(s.delay_ms, 0)),
      went_back = went_back or (s.action = 'return' and s.delay_ms is not null),
      error = case when is_whole then s.error end
    where cursor = c.number and id = s.id and lease || '' = s.lease;
    if not found then return 'ended'; end if;
  end if;
  return null;
end $$;

-- The rows of some deliveries. With `cursor = … and id = any (…)`, the planner may walk all deliveries of the cursor.
create function "goethe".rows_of(of_cursor bigint, ids bigint[]) returns tid[] language plpgsql stable as $$
begin
  return array(select (select ctid from "goethe".deliveries d where d.cursor = of_cursor and d.id = own.id)
    from unnest(ids) own (id));
end $$;

-- Most settlements are acks of deliveries without lanes. This applies those in one statement, and returns their
-- leases by their ids.
create function "goethe".settle_plain_acks(c "goethe".cursors, settlements jsonb) returns jsonb language plpgsql as $$
declare
  ids bigint[];
  leases jsonb;
  places tid[];
begin
  if c.orders <> '{}' then return null; end if;
  select array_agg((s->>'id')::bigint), jsonb_object_agg(s->>'id', s->'lease') into ids, leases
    from jsonb_array_elements(settlements) s where s->>'action' = 'ack';
  if ids is null then return null; end if;
  places := "goethe".rows_of(c.number, ids);
  with ended as (
    delete from "goethe".deliveries
    where ctid = any (places) and lease || '' = leases->>(id::text) and lanes is null returning id, lease)
  select jsonb_object_agg(id, lease) into leases from ended;
  return leases;
end $$;

-- Makes deliveries ready whose lease has run out or whose retry is due. Returns whether there were any.
create function "goethe".release_due(c "goethe".cursors, count_max int) returns boolean language plpgsql as $$
declare
  due_id bigint;
  has_released boolean := false;
begin
  for due_id in
    (select id from "goethe".deliveries where cursor = c.number and lease is not null and due_at <= c.clock_at
      order by due_at limit count_max)
    union all
    (select id from "goethe".deliveries where cursor = c.number and lease is null and due_at <= c.clock_at
      order by due_at, id limit count_max)
  loop
    update "goethe".deliveries set is_suspect = is_suspect or lease is not null, lease = null, due_at = null,
      error = case when lease is null then error end
    where cursor = c.number and id = due_id;
    has_released := true;
  end loop;
  return has_released;
end $$;

-- What a worker does with a ready delivery that its own query does not match: 'skip' it for another worker,
-- 'park' it, 'drop' it, or 'lease' it to make a dead letter. Work that a consumer has begun never counts as done.
create function "goethe".fate_of_unwanted(d "goethe".deliveries, e "goethe".stored_events, has_dead_letters boolean)
returns text language plpgsql stable as $$
declare
  who text := "goethe".who_wants(d.cursor, e);
begin
  return case
    when who = 'running' then 'skip'
    when who = 'absent' then 'park'
    -- A redacted event may have lost the tags by which any worker could want it.
    when "goethe".is_redacted(e) or (d.attempts = 0 and not d.is_replay and not d.is_suspect and not d.went_back) then 'drop'
    when d.is_replay or has_dead_letters then 'lease'
    else 'park' end;
end $$;

-- What one call has leased so far.
create type "goethe".take as (
  ids bigint[],
  bytes bigint,
  -- True if the call can lease no more.
  is_full boolean,
  -- How many deliveries it has parked or dropped.
  cleared int
);

-- Leases ready deliveries: { wanted } for the program that waits, and { ahead } more.
create function "goethe".lease_ready(c "goethe".cursors, request jsonb, inout take "goethe".take) language plpgsql as $$
declare
  query jsonb := request->'query';
  wanted int := request->>'wanted';
  count_max int := wanted + (request->>'ahead')::int;
  attempts_max numeric := request->>'maxAttempts';
  bytes_max int := request->>'bytesMax';
  steps_max int := request->>'stepsMax';
  token text := request->>'lease';
  own_limit text := request->'limit'->>'name';
  now bigint := c.clock_at - c.clock_offset;
  until bigint := "goethe".later(c.clock_at, (request->>'timeoutMs')::numeric);
  d "goethe".deliveries;
  e "goethe".stored_events;
  fate text;
  begins boolean;
  leased bigint[] := '{}';
  begun bigint[] := '{}';
  places tid[];
begin
  for d in select * from "goethe".deliveries
    where cursor = c.number and due_at is null and blockers = 0 and not is_parked order by rank
  loop
    select * into e from "goethe".stored_events where id = d.id;
    if not found then fate := 'drop';
    elsif query is null or "goethe".matches(query, e) then fate := 'deliver';
    else fate := "goethe".fate_of_unwanted(d, e, attempts_max is not null);
    end if;
    continue when fate = 'skip';
    if fate = 'park' then
      update "goethe".deliveries set is_parked = true where cursor = c.number and id = d.id;
      take.cleared := take.cleared + 1;
    elsif fate = 'drop' then
      delete from "goethe".deliveries where cursor = c.number and id = d.id;
      perform "goethe".leave_lanes(d);
      take.cleared := take.cleared + 1;
    else
      begins := cardinality(take.ids) < wanted;
      if not begins and (d.is_suspect or d.attempts + 1 >= attempts_max) then take.is_full := true; exit; end if;
      if begins and fate = 'deliver' and coalesce(d.attempts < attempts_max, true) then begun := begun || d.id; end if;
      leased := leased || d.id;
      take.ids := take.ids || d.id;
      take.bytes := take.bytes + "goethe".size_of(e);
    end if;
    take.is_full := cardinality(take.ids) >= count_max or take.bytes >= bytes_max or take.cleared >= steps_max;
    exit when take.is_full;
  end loop;
  if leased = '{}' then return; end if;
  places := "goethe".rows_of(c.number, leased);
  update "goethe".deliveries
    set lease = token, due_at = until, attempts = attempts + (id = any (begun))::int, is_begun = id = any (begun),
      started_at = case when id = any (begun) then now end, limit_name = own_limit
    where ctid = any (places);
end $$;

-- The events of leases as `read` returns them, and [attempts, is begun, is replay, error] for each.
create function "goethe".describe_leases(c "goethe".cursors, ids bigint[]) returns jsonb language plpgsql stable as $$
begin
  return (select jsonb_build_object(
      'lines', string_agg("goethe".line_of(e), E'\n'),
      'payloads', encode(string_agg(e.payload, ''), 'base64'),
      'leases', coalesce(jsonb_agg(jsonb_build_array(d.attempts, d.is_begun, d.is_replay, d.error)), '[]'))
    from unnest(ids) as leased (id),
      lateral (select * from "goethe".deliveries where cursor = c.number and id = leased.id offset 0) d,
      lateral (select * from "goethe".stored_events where id = leased.id offset 0) e);
end $$;

create function "goethe".has_ready(c "goethe".cursors) returns boolean language plpgsql stable as $$
begin
  perform from "goethe".deliveries
    where cursor = c.number and due_at is null and blockers = 0 and not is_parked order by rank limit 1;
  return found;
end $$;

-- The milliseconds until the next lease runs out or the next retry is due; null if there is neither.
create function "goethe".next_due_ms(c "goethe".cursors) returns bigint language plpgsql stable as $$
begin
  return ceil((least(
    (select due_at from "goethe".deliveries where cursor = c.number and lease is not null order by due_at limit 1),
    (select due_at from "goethe".deliveries where cursor = c.number and lease is null and due_at is not null
      order by due_at limit 1)) - c.clock_at) / 1e6);
end $$;

-- The request has the fields of instances.sql, of `lease_ready`, and { team, moves, call, settlements, leaves }. With
-- { searches }, the call before has found too few events, for example because they wait in a long lane.
create function "goethe".consume(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".lock_cursor(request, false);
  l "goethe".limits := case when jsonb_exists(request, 'limit')
    then "goethe".lock_limit("goethe".with_newest_time(request, c.given_time)) end;
  this_call bigint := request->>'call';
  wanted int := request->>'wanted';
  count_max int := case when c.is_paused then 0 else wanted + (request->>'ahead')::int end;
  steps_max int := request->>'stepsMax';
  mark bigint := "goethe".last_mark();
  now bigint;
  take "goethe".take := row('{}'::bigint[], 0, count_max = 0, 0);
  own "goethe".instances;
  s "goethe".settlement;
  step record;
  acked jsonb;
  refusal text;
  letters "goethe".settlement[] := '{}';
  -- The reasons for refused settlements, by their index.
  refused jsonb := '{}';
  -- The answer of `use_places`.
  limited jsonb := '{}';
  index int := -1;
  read_max int;
  narrowed_after text;
  has_changed boolean := false;
  has_returned boolean := false;
  has_more boolean := false;
begin
  if c.team is distinct from (request->>'team')::bigint then
    return jsonb_build_object('fenced', case when c.number is null then 'deleted' else 'taken' end);
  end if;
  if jsonb_exists(request, 'reading') then
    request := "goethe".with_newest_time(request, coalesce(l.given_time, c.given_time));
    c.given_time := "goethe".given_time(request);
  end if;
  now := "goethe".now(request);
  c.clock_at := greatest(now + c.clock_offset, c.clock_at);
  c.clock_offset := c.clock_at - now;
  select * into own from "goethe".instances where cursor = c.number and instance = request->>'instance';
  -- The worker has had the answer to another attempt of this call, so nobody reads this one.
  if this_call < own.last_call then return null; end if;
  if c.server_start <> pg_postmaster_start_time() then c := "goethe".outlast_restart(c, request); end if;

  if this_call = own.last_call then
    with renewed as (
      update "goethe".deliveries set due_at = "goethe".later(c.clock_at, (request->>'timeoutMs')::numeric)
      where cursor = c.number and lease = request->>'lease'
        -- Another consumer may have the place of a lease that has run out.
        and (limit_name is null or due_at > c.clock_at)
      returning id, rank)
    select coalesce(array_agg(id order by rank), '{}') into take.ids from renewed;
    refused := own.outcome;
    has_more := true;
  else
    if own.instance is null or own.left_at is not null then
      step := "goethe".enlist(c, request, false);
      c := step.c;
    end if;
    acked := "goethe".settle_plain_acks(c, request->'settlements');
    has_changed := acked is not null;
    for s in select * from jsonb_populate_recordset(null::"goethe".settlement, request->'settlements') loop
      index := index + 1;
      continue when s.action = 'ack' and acked->>(s.id::text) = s.lease;
      refusal := "goethe".settle(c, s);
      if refusal is not null then refused := refused || jsonb_build_object(index, refusal); continue; end if;
      if s.action = 'bury' then letters := letters || s; end if;
      has_changed := has_changed or s.action <> 'extend';
      has_returned := has_returned or s.action = 'return';
    end loop;
    update "goethe".instances set last_call = this_call, outcome = refused,
      lives_until = now() + (request->>'silenceMs')::int * interval '1 ms',
      left_at = case when jsonb_exists(request, 'leaves') then c.clock_at end
    where cursor = c.number and instance = request->>'instance';
    step := "goethe".review_instances(c, request);
    c := step.c;
    narrowed_after := step.narrowed_after;

    if l.name is not null then
      count_max := "goethe".grant_places(l, c, request, now);
      take.is_full := count_max = 0;
      request := request || jsonb_build_object('wanted', count_max, 'ahead', 0);
    end if;
    if count_max > 0 then
      has_changed := "goethe".release_due(c, steps_max) or has_changed;
      take := "goethe".lease_ready(c, request, take);
    end if;
    if not take.is_full then
      read_max := case when jsonb_exists(request, 'searches') then steps_max
        else least(count_max - cardinality(take.ids), steps_max) end;
      step := "goethe".read_on(c, read_max, mark);
      c := step.c;
      if step.count > 0 then take := "goethe".lease_ready(c, request, take); end if;
      has_changed := has_changed or step.count > 0;
      has_more := step.count = read_max;
    end if;
    has_more := has_more or take.is_full or take.cleared > 0;
    if l.name is not null then
      if take.ids <> '{}' then c.turn := nextval('"goethe".numbers'); end if;
      limited := "goethe".use_places(l, request, cardinality(take.ids),
        cardinality(take.ids) = count_max and count_max < wanted and not c.is_paused, now);
    end if;
    if c.is_paused or jsonb_exists(limited, 'isHeldBack') then has_more := false; end if;
    has_changed := has_changed or take.ids <> '{}' or take.cleared > 0 or jsonb_exists(request, 'leaves');

    -- This comes last, because it locks the log.
    if letters <> '{}' then
      perform "goethe".lock_log();
      foreach s in array letters loop perform "goethe".store_letter(c, s.id, s.letter, now); end loop;
      perform "goethe".mark();
      -- A consumer of several topics may read its own dead-letter topic, and must not count these as lag.
      c := "goethe".pass_over(c, null);
    end if;
  end if;

  if has_changed then
    c.session := c.team;
    c.updated_at := now;
    if has_returned or "goethe".has_ready(c) then c.wakes := c.wakes + 1; end if;
    perform "goethe".note_change();
  end if;
  perform "goethe".save_cursor(c);
  return "goethe".describe_leases(c, take.ids) || jsonb_build_object(
    'refused', refused, 'hasMore', has_more, 'hasChanged', has_changed, 'mark', mark::text, 'wakes', c.wakes,
    'change', "goethe".last_change(), 'dueMs', case when not c.is_paused then "goethe".next_due_ms(c) end,
    'moves', c.moves, 'narrowedAfter', narrowed_after, 'isPaused', c.is_paused) || limited;
end $$;

-- `idle()`: whether a consumer has work left. While workers run, their queries count. Otherwise the caller's own does.
-- The request is { topics, consumer, query, waitsForRetries, stepsMax }.

-- Whether a delivery is under way, or could be now.
create function "goethe".has_open_work(c "goethe".cursors, request jsonb, has_workers boolean) returns boolean
language plpgsql stable as $$
declare
  now bigint := "goethe".time_of(c, request);
  waits boolean := jsonb_exists(request, 'waitsForRetries');
begin
  if has_workers then
    if "goethe".has_ready(c) then return true; end if;
    perform from "goethe".deliveries where cursor = c.number and lease is not null order by due_at limit 1;
    if found then return true; end if;
    perform from "goethe".deliveries
      where cursor = c.number and lease is null and due_at <= case when waits then 9223372036854775807 else now end
      order by due_at limit 1;
    return found;
  end if;
  -- A worker would clear the deliveries that it does not want out of the way, so only a retry holds up a lane.
  return exists (select from "goethe".open_deliveries(c.number, request->'query') d
    where waits or (not "goethe".is_delayed(d, now) and not "goethe".is_behind_retry(c, d.lanes, d.place, now)));
end $$;

create function "goethe".is_delayed(d "goethe".deliveries, now bigint) returns boolean language sql immutable as $$
  select d.lease is null and coalesce(d.due_at > now, false)
$$;

-- Whether one of these lanes begins, before this place, with a delivery that waits for a retry or for another lane.
create function "goethe".is_behind_retry(c "goethe".cursors, lanes text[], before bigint, now bigint) returns boolean
language plpgsql stable as $$
begin
  return exists (select from unnest(lanes) as own (lane), lateral (
      select l.id, l.place from "goethe".lanes l where l.cursor = c.number and l.lane = own.lane order by l.place limit 1) head,
    lateral (select * from "goethe".deliveries where cursor = c.number and id = head.id offset 0) d
    where coalesce(head.place < before, true) and ("goethe".is_delayed(d, now) or d.blockers > 0 or d.is_parked));
end $$;

-- Answers { isIdle, change }. With { hasPassed: false }, the workers have yet to pass over events that they do not want.
create function "goethe".consumer_rest(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".cursor_of(request);
  has_workers boolean := "goethe".count_workers(c.number) > 0;
  query jsonb := case when has_workers then c.query else request->'query' end;
  steps_max int := request->>'stepsMax';
  mark bigint := "goethe".last_mark();
  is_busy boolean := "goethe".has_open_work(c, request, has_workers);
  e "goethe".stored_events;
  seen int := 0;
begin
  if not is_busy then
    for e in select * from "goethe".find("goethe".search_in(request->>'topics', query), coalesce(c.read_id, 0), mark, steps_max) loop
      seen := seen + 1;
      is_busy := seen = steps_max or not ("goethe".was_finished(c.number, e.topic, e.id)
        or (not jsonb_exists(request, 'waitsForRetries')
          and "goethe".is_behind_retry(c, "goethe".lanes_of(c.orders, e, false), null, "goethe".time_of(c, request))));
      exit when is_busy;
    end loop;
  end if;
  return jsonb_build_object('isIdle', not is_busy, 'change', "goethe".last_change(),
    'hasPassed', is_busy or not has_workers or "goethe".count_between(c.topics, c.read_id, mark) = 0);
end $$;

-- Does what the workers would do with their next call, so that an idle consumer has no lag.
create function "goethe".catch_up(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".lock_cursor(request, false);
  step record;
begin
  if "goethe".count_workers(c.number) = 0 then return null; end if;
  step := "goethe".read_on(c, (request->>'stepsMax')::int, "goethe".last_mark());
  perform "goethe".save_cursor(step.c), "goethe".note_change();
  return null;
end $$;

-- What trims, deletions and redactions ask of cursors, and what they do to them.
--
-- A trim needs only the lock of the log. Each change that makes a cursor hold more takes that lock too. The deliveries
-- of trimmed events stay until an instance meets them. A deletion and a redaction call `lock_cursors` first, so that no
-- consumer copies an event into a dead letter, or stores an error about it, while they run.

-- The first replayed dead letter of a topic that its consumer has not handled. To delete the topic's cursor
-- 'dead-letter-replay' ends that hold.
create function "goethe".first_replay(of_topic text, out id bigint, out consumer text) language plpgsql stable as $$
begin
  select d.id, (select c.consumer from "goethe".cursors c where c.number = d.cursor) into id, consumer
    from "goethe".deliveries d
    where d.topic = of_topic and d.is_replay
      and d.id > (select greatest(t.trimmed_id, t.first_id - 1) from "goethe".topics t where t.topic = of_topic)
      and exists (select from "goethe".cursors c where c.name = of_topic || ':dead-letter-replay')
    order by d.topic, d.id limit 1;
end $$;

-- The highest id that a trim may remove from a topic, and the consumer that holds the next event. Both are null if
-- nothing holds. Call it in a statement after `lock_log`.
create function "goethe".hold_on(of_topic text, out through_id bigint, out consumer text) language plpgsql stable as $$
declare
  gone_id bigint := (select greatest(t.trimmed_id, t.first_id - 1) from "goethe".topics t where t.topic = of_topic);
  c "goethe".cursors;
  held_id bigint;
begin
  select r.id - 1, r.consumer into through_id, consumer from "goethe".first_replay(of_topic) r;
  for c in
    select * from "goethe".cursors where hold and topics = of_topic
    union all
    select * from "goethe".cursors
      where hold and topics >= '*' and topics < '*;' and "goethe".is_several(topics) and "goethe".reads(topics, of_topic)
  loop
    held_id := coalesce(
      -- The log is locked, so the search ends after some deliveries. The cursor then holds all events from there on.
      (select id from (select d.id, d.topic, row_number() over (order by d.id) as n from "goethe".deliveries d
          where d.cursor = c.number and d.id > gone_id and not d.is_replay order by d.id) open
        where topic = of_topic or n = 10000 limit 1),
      (select e.id from "goethe".find("goethe".search_in(of_topic, c.query), c.read_id, "goethe".last_id(), 1) e));
    continue when held_id is null or held_id > through_id;
    through_id := held_id - 1;
    consumer := c.consumer;
  end loop;
end $$;

-- The consumer whose replayed dead letters keep a topic from being deleted; null if there is none.
create function "goethe".replay_holder(of_topic text) returns text language plpgsql stable as $$
begin
  return ("goethe".first_replay(of_topic)).consumer;
end $$;

-- Call this after a trim.
create function "goethe".forget_letters(of_topic text, through_id bigint) returns void language plpgsql as $$
begin
  delete from "goethe".letters where topic = of_topic and id <= through_id;
end $$;

-- Deletes the cursors of a topic, which fences their readers and workers. Cursors over several topics stay.
create function "goethe".delete_cursors(of_topic text) returns void language plpgsql as $$
declare
  c "goethe".cursors;
begin
  for c in select * from "goethe".cursors where name > of_topic || ':' and name < of_topic || ';' loop
    -- The events of its replayed dead letters go too, so these must not count as failed again.
    delete from "goethe".deliveries where cursor = c.number;
    perform "goethe".drop_cursor(c);
  end loop;
  delete from "goethe".letters where topic = of_topic;
end $$;

-- Takes deliveries out of the lanes whose values their events have lost, so that they keep no other event back. A leased
-- one stays, because its handler still works with the whole event. The caller has the lock of all cursors.
create function "goethe".forget_lanes() returns void language plpgsql as $$
declare
  d record;
  own text;
  changed bigint[] := '{}';
begin
  for d in select x.cursor, x.id, x.place, x.lanes, "goethe".lanes_of(c.orders, stored.e, x.is_replay) as kept
    from "goethe".cursors c,
      lateral (select * from "goethe".deliveries where cursor = c.number and lease is null offset 0) x,
      lateral (select (select e from "goethe".stored_events e where e.id = x.id) offset 0) stored (e)
    where c.orders <> '{}' and ((stored.e).id is null or "goethe".is_redacted(stored.e))
  loop
    foreach own in array coalesce(d.lanes, '{}') loop
      continue when own = any (d.kept);
      delete from "goethe".lanes l where l.cursor = d.cursor and l.lane = own and l.place = d.place;
      -- If it was not the first, it has one blocker less. Otherwise the next one has.
      update "goethe".deliveries set blockers = blockers - 1 where cursor = d.cursor and id = (
        select case when l.place < d.place then d.id else l.id end from "goethe".lanes l
        where l.cursor = d.cursor and l.lane = own order by l.place limit 1);
      update "goethe".deliveries set lanes = nullif(array_remove(lanes, own), '{}') where cursor = d.cursor and id = d.id;
      if d.cursor <> all (changed) then changed := changed || d.cursor; end if;
    end loop;
  end loop;
  update "goethe".cursors set wakes = wakes + 1 where number = any (changed);
  if found then perform "goethe".note_change(); end if;
end $$;

-- An error may quote any event, so an erasure clears all of them.
create function "goethe".forget_errors() returns void language plpgsql as $$
begin
  update "goethe".deliveries set error = null where error is not null;
end $$;

-- What cursors and consumers tell about themselves. Nothing here changes or locks anything.

-- How many events the topics have between two ids. Sequences have no gaps, so this need not read the events.
create function "goethe".count_between(of_topics text, after bigint, through bigint) returns bigint
language plpgsql stable as $$
declare
  topics text[] := "goethe".list_in(of_topics);
  prefix text := substr(of_topics, 3);
  recent record;
begin
  if after >= through then return 0; end if;
  if topics is null then
    -- A prefix may have far more topics than the range has events.
    select count(*) as seen, count(*) filter (where starts_with(topic, prefix)) as own into recent
      from (select topic from "goethe".stored_events where id > after and id <= through order by id limit 10000) events;
    if recent.seen < 10000 then return recent.own; end if;
    topics := array(select t.topic from "goethe".topics t where t.topic >= prefix and t.topic < "goethe".prefix_end(prefix));
  end if;
  return (select coalesce(sum(("goethe".topic_end(topic, through)).sequence - ("goethe".topic_end(topic, after)).sequence), 0)
    from unnest(topics) topic);
end $$;

-- The deliveries of a cursor whose events still exist and match a query.
create function "goethe".open_deliveries(of_cursor bigint, query jsonb) returns setof "goethe".deliveries
language sql stable as $$
  select d.* from "goethe".deliveries d, lateral (select from "goethe".stored_events e
    where e.id = d.id and (query is null or "goethe".matches(query, e)) offset 0) event
  where d.cursor = of_cursor
$$;

-- The dead letters that are settled, although the cursor of notes has not reached them. Other cursors have none.
create function "goethe".settled_ahead(c "goethe".cursors) returns setof "goethe".letters language sql stable as $$
  select * from "goethe".letters where "goethe".is_notes(c) and topic = c.topics and id > c.read_id and is_settled
$$;

-- The id up to which { topics, consumer } has handled all events, as text; null if there is no such cursor.
create function "goethe".cursor_position(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  return "goethe".describe_position(request)->'id';
end $$;

-- Answers { id, sequence, updatedAt }, or null if the cursor has no position.
create function "goethe".describe_position(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".cursor_of(request);
begin
  return (select jsonb_build_object('id', p.id::text, 'sequence', p.sequence, 'updatedAt', c.updated_at::text)
    from "goethe".position_of(c) p where c.updated_at > 0);
end $$;

-- The number of events that are not handled. With a { query }, this reads those that match.
create function "goethe".cursor_lag(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".cursor_of(request);
  query jsonb := request->'query';
  mark bigint := "goethe".last_mark();
  after bigint := coalesce(c.read_id, 0);
  lag bigint := (select count(*) from "goethe".open_deliveries(c.number, query));
  page record;
begin
  if query is null then
    return to_jsonb(lag + "goethe".count_between(request->>'topics', after, mark)
      - (select count(*) from "goethe".settled_ahead(c)));
  end if;
  loop
    select count(*) as count, max(id) as last_id into page
      from "goethe".find("goethe".search_in(request->>'topics', query), after, mark, 10000);
    lag := lag + page.count;
    if page.count < 10000 then return to_jsonb(lag); end if;
    after := page.last_id;
  end loop;
end $$;

-- The unsettled dead letters of a consumer's name: { failed, lastDeadLetter } by the topics of their owners.
create function "goethe".failed_work(of_consumer text) returns jsonb language plpgsql stable as $$
begin
  return (select coalesce(jsonb_object_agg(owner, jsonb_build_object('failed', count, 'lastDeadLetter',
      (select jsonb_build_object('topic', topic, 'sequence', sequence) from "goethe".stored_events where id = last_id))), '{}')
    from (select ("goethe".owner_of(of_consumer, consumer_topics, origin_topic)).topics as owner,
        sum(count) as count, max(last_id) as last_id
      from (select consumer_topics, origin_topic, count(*), max(id) as last_id from "goethe".letters
        where consumer = of_consumer and not is_settled group by 1, 2) origins
      group by 1) owners
    where owner is not null);
end $$;

-- The deliveries that a program has got and not ended. A job goes on if its event is trimmed.
create function "goethe".running_deliveries(c "goethe".cursors, now bigint) returns setof "goethe".deliveries
language sql stable as $$
  select * from "goethe".deliveries
  where cursor = c.number and lease is not null and due_at > "goethe".time_at(c, now) and started_at is not null
$$;

create function "goethe".describe_cursor(c "goethe".cursors, mark bigint, now bigint) returns jsonb language plpgsql stable as $$
declare
  place record := "goethe".position_of(c);
  settled bigint := (select count(*) from "goethe".settled_ahead(c));
  open record;
begin
  select count(*) as total, count(*) filter (where not is_replay) as own,
    -- A postponed event may have no attempt.
    count(*) filter (where attempts > 0 or (lease is null and due_at is not null)) as begun,
    count(*) filter (where lease is null and due_at is not null) as delayed
  into open from "goethe".open_deliveries(c.number, null);
  return jsonb_strip_nulls(jsonb_build_object(
    'topic', c.topics, 'consumer', c.consumer, 'id', place.id::text, 'sequence', place.sequence,
    'updatedAt', c.updated_at::text, 'hold', c.hold,
    'lag', open.total + "goethe".count_between(c.topics, c.read_id, mark) - settled,
    'acknowledgedAhead', "goethe".count_between(c.topics, place.id, c.read_id) - open.own + settled,
    'inFlight', nullif(open.begun, 0), 'retrying', nullif(open.delayed, 0),
    'running', (select nullif(count(*), 0) from "goethe".running_deliveries(c, now)),
    'paused', nullif(c.is_paused, false), 'limit', "goethe".describe_limit(c, now)));
end $$;

-- Up to { limit } cursors whose names come { after } a name: all, or those that read the { topic }. A name for several
-- topics selects the cursors with exactly that name. A server adds what its caller may see: { prefix } keeps the
-- cursors of single topics that begin with it, and { among } those over several topics; see `are_among`.
create function "goethe".list_cursors(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  topic text := request->>'topic';
  among jsonb := request->'among';
  prefix text := case when among is null then coalesce(request->>'prefix', '') else '*:' end;
  after text := coalesce(request->>'after', '');
  count_max int := request->>'limit';
  mark bigint := "goethe".last_mark();
  now bigint := "goethe".now(request);
  c "goethe".cursors;
  failed jsonb := '{}';
  described jsonb[] := '{}';
begin
  for c in
    (select * from "goethe".cursors where topic is null and name > after and name >= prefix and starts_with(name, prefix)
      and (prefix = '' or "goethe".is_several(topics) = (among is not null)) and "goethe".are_among(topics, among)
      and not "goethe".waits_to_inherit(cursors)
      order by name limit count_max)
    union all
    (select * from "goethe".cursors where name > after and name > topic || ':' and name < topic || ';' and topics = topic
      and not "goethe".waits_to_inherit(cursors) order by name limit count_max)
    union all
    (select * from "goethe".cursors where not "goethe".is_several(topic) and name > after and name > '*:' and name < '*;'
      and "goethe".reads(topics, topic) and "goethe".are_among(topics, among) and not "goethe".waits_to_inherit(cursors)
      order by name limit count_max)
    order by name limit count_max
  loop
    if not jsonb_exists(failed, c.consumer) then
      failed := failed || jsonb_build_object(c.consumer, "goethe".failed_work(c.consumer));
    end if;
    described := described || ("goethe".describe_cursor(c, mark, now) || coalesce(failed->c.consumer->c.topics, '{}'));
  end loop;
  return to_jsonb(described);
end $$;

-- The first ranges of finished sequences of a cursor of one topic.
create function "goethe".handled_ranges(c "goethe".cursors, count_max int) returns jsonb language plpgsql stable as $$
begin
  return (select jsonb_agg(jsonb_build_object('from', first, 'to', last) order by first) from (
    select * from (
      select lag(sequence, 1, 0::bigint) over (order by sequence) + 1 as first, sequence - 1 as last from (
        select sequence from "goethe".deliveries where cursor = c.number and not is_replay
        union all select c.read_sequence + 1) open
      union all
      select min(sequence), max(sequence)
        from (select sequence, sequence - row_number() over (order by id) as run from "goethe".settled_ahead(c)) settled
        group by run) ranges
    where first <= last order by first limit count_max) page);
end $$;

-- Answers { instances, isPaused, limit, running, delayed, handled }, with up to { limit } entries in each list.
create function "goethe".describe_consumer(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".cursor_of(request);
  count_max int := request->>'limit';
  now bigint := "goethe".now(request);
  cursor_now bigint := "goethe".time_at(c, now);
begin
  return jsonb_build_object(
    'instances', "goethe".count_workers(c.number),
    'isPaused', c.is_paused,
    'limit', "goethe".describe_limit(c, now),
    'running', array(select jsonb_build_object(
        'letter', (select e.metadata from "goethe".stored_events e where e.id = d.id and d.is_replay),
        'topic', d.topic, 'id', d.id::text, 'sequence', d.sequence, 'attempts', d.attempts,
        'startedAt', d.started_at::text)
      from "goethe".running_deliveries(c, now) d order by d.started_at, d.rank limit count_max),
    'delayed', array(select jsonb_build_object(
        'letter', (select e.metadata from "goethe".stored_events e where e.id = d.id and d.is_replay),
        'topic', d.topic, 'id', d.id::text, 'sequence', d.sequence, 'attempts', d.attempts, 'error', d.error,
        'dueAt', (now + greatest(d.due_at - cursor_now, 0))::text)
      from (select * from "goethe".open_deliveries(c.number, null)
        where count_max > 0 and lease is null and due_at is not null order by is_replay, id limit count_max) d),
    'handled', case when count_max > 0 and not "goethe".is_several(c.topics) then "goethe".handled_ranges(c, count_max) end);
end $$;

-- Scheduled events while they wait. due.sql appends them.
--
-- To schedule is to write one row. That needs neither the log's lock nor a certain isolation level, so it also works
-- in the application's transaction. A transaction that needs the log's lock too must take that lock first.

create table "goethe".waiting (
  topic text collate "C",
  key text collate "C",
  -- When the event is due, in UNIX milliseconds.
  at_ms bigint not null,
  -- Among events with the same time, those with a lower number were scheduled earlier. Time and number are the
  -- event's position.
  number bigint generated by default as identity,
  -- When the key got its first time.
  scheduled_ms bigint not null,
  type text collate "C",
  tags text[] collate "C" not null,
  metadata text,
  payload bytea not null,
  -- The condition as JSON for the list, and as `conflict` takes it.
  unless text,
  search jsonb,
  after bigint,
  -- JSON. Equal recurrences have the same text.
  recurrence text collate "C",
  primary key (topic, key)
) with (autovacuum_vacuum_scale_factor = 0.01);
create index on "goethe".waiting (at_ms, number);
-- Every row meets this condition. Only the list names it, so a search for a key cannot choose this index.
create index on "goethe".waiting (topic, at_ms, number) where at_ms >= 0;

create function "goethe".time_ms(request jsonb) returns jsonb language sql as $$
  select to_jsonb("goethe".now(request) / 1000000)
$$;

-- Whether an event that is scheduled again keeps its time. The same recurrence does, unless a clock that was more than
-- a day ahead has set that time. Core's wrong-clock.ts explains that rule.
create function "goethe".keeps_time(former "goethe".waiting, given "goethe".waiting) returns boolean
language plpgsql stable as $$
declare
  day_ms constant bigint := 86400000;
begin
  if former.recurrence is null or former.recurrence is distinct from given.recurrence then return false; end if;
  return given.at_ms >= former.at_ms or not exists (
    select from unnest(array[former.scheduled_ms, "goethe".last_id() / 1000000]) trace_ms
    where trace_ms > given.scheduled_ms + day_ms and former.at_ms > trace_ms - day_ms);
end $$;

-- Applies the { removed, added } of one part of an append. Each list names a key at most once. The offsets of the
-- payloads count from `shift`. The caller calls `note_change`.
create function "goethe".change_waiting(changes jsonb, payloads bytea, shift int, now bigint) returns void
language plpgsql as $$
declare
  name jsonb;
begin
  for name in select jsonb_array_elements(changes->'removed') loop
    delete from "goethe".waiting w where w.topic = name->>0 and w.key = name->>1;
  end loop;

  insert into "goethe".waiting as w
    (topic, key, at_ms, scheduled_ms, type, tags, metadata, payload, unless, search, after, recurrence)
  select a.topic, a.key,
    -- A delay is rounded up, so that it is never shorter. An event without one is due at once.
    coalesce(a.at_ms, (now + case when a.delay_ms > 0 then 999999 else 0 end) / 1000000 + a.delay_ms),
    now / 1000000, a.event->>0, string_to_array(a.event->>1, E'\t'), a.event->>2,
    substr(payloads, shift + (a.event->3)::int + 1, (a.event->4)::int),
    a.unless, a.search, a.after, a.recurrence
  from jsonb_to_recordset(changes->'added') as a (
    topic text, key text, at_ms bigint, delay_ms bigint, event jsonb,
    unless text, search jsonb, after bigint, recurrence text)
  on conflict (topic, key) do update set
    (at_ms, scheduled_ms, number) = (
      select case when is_kept then w.at_ms else excluded.at_ms end,
        case when is_kept then w.scheduled_ms else excluded.scheduled_ms end,
        -- A server checks the right to read the condition's topics before it runs a position, so other topics need
        -- another position.
        case when is_kept and (w.search->'topics', w.search->'prefix')
          is not distinct from (excluded.search->'topics', excluded.search->'prefix')
        then w.number else excluded.number end
      from "goethe".keeps_time(w, excluded) is_kept),
    type = excluded.type, tags = excluded.tags, metadata = excluded.metadata, payload = excluded.payload,
    unless = excluded.unless, search = excluded.search, after = excluded.after, recurrence = excluded.recurrence;
end $$;

-- Takes the request of `write`, and applies only what its parts schedule and unschedule.
create function "goethe".write_waiting(request jsonb, payloads bytea) returns void language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  now bigint := "goethe".now(request);
  part jsonb;
begin
  -- This comes first, because it takes the log's lock once after each start of the server.
  perform "goethe".note_change();
  for part in select jsonb_array_elements(request->'parts') loop
    continue when not jsonb_exists(part, 'changes');
    perform "goethe".change_waiting(part->'changes', payloads, (part->'shift')::int, now);
  end loop;
  -- An import may have begun since the first line. From here on, it waits for this transaction.
  perform "goethe".refuse_during_import();
end $$;

-- The bytes by which a scheduled event counts towards the size of a page or a step.
create function "goethe".size_of_waiting(w "goethe".waiting) returns int language sql immutable as $$
  select octet_length(w.payload) + coalesce(octet_length(w.metadata), 0) + coalesce(octet_length(w.unless), 0)
$$;

-- The first events after a position, of one { topic } with an optional { key }, or of a { prefix }.
create function "goethe".waiting_after(request jsonb, after_ms bigint, after_number bigint, count_max int)
returns setof "goethe".waiting language plpgsql stable as $$
declare
  of_topic text := request->>'topic';
  prefix text := request->>'prefix';
  topics text[];
begin
  if jsonb_exists(request, 'key') then
    return query select * from (
        select * from "goethe".waiting w where w.topic = of_topic and w.key = request->>'key' offset 0) w
      where (w.at_ms, w.number) > (after_ms, after_number);
    return;
  elsif of_topic is not null then
    return query select * from "goethe".waiting w
      where (w.topic, w.at_ms, w.number) > (of_topic, after_ms, after_number) and w.topic <= of_topic and w.at_ms >= 0
      order by w.topic, w.at_ms, w.number limit count_max;
    return;
  elsif prefix <> '' then
    -- The few events of a prefix may be far apart among those of all topics. Then it is cheaper to sort them.
    topics := array(select w.topic from "goethe".waiting w
      where w.topic >= prefix and w.topic < "goethe".prefix_end(prefix) order by w.topic limit 2000);
  end if;
  if cardinality(topics) < 2000 then
    return query select * from (select * from "goethe".waiting w where w.topic = any (topics) offset 0) w
      where (w.at_ms, w.number) > (after_ms, after_number) order by w.at_ms, w.number limit count_max;
  else
    return query select * from "goethe".waiting w
      where (w.at_ms, w.number) > (after_ms, after_number) and starts_with(w.topic, prefix)
      order by w.at_ms, w.number limit count_max;
  end if;
end $$;

create function "goethe".describe_waiting(w "goethe".waiting) returns jsonb language sql stable as $$
  select jsonb_build_object(
    'topic', w.topic, 'key', w.key, 'atMs', w.at_ms, 'order', w.number, 'type', w.type, 'tags', w.tags,
    'metadata', w.metadata, 'payload', encode(w.payload, 'base64'), 'unless', w.unless, 'recurrence', w.recurrence)
$$;

-- Answers { nowMs, events } for the request of `waiting_after` with { afterMs, afterNumber, limit, bytesMax }.
-- With an incremental sort, a page could read all events of its topic through the primary key.
create function "goethe".list_waiting(request jsonb) returns jsonb language plpgsql stable
set enable_incremental_sort = off
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  bytes_left int := request->>'bytesMax';
  w "goethe".waiting;
  events jsonb[] := '{}';
begin
  for w in select * from "goethe".waiting_after(
    request, (request->>'afterMs')::bigint, (request->>'afterNumber')::bigint, (request->>'limit')::int)
  loop
    events := events || "goethe".describe_waiting(w);
    bytes_left := bytes_left - "goethe".size_of_waiting(w);
    exit when bytes_left <= 0;
  end loop;
  return jsonb_build_object('nowMs', "goethe".time_ms(request), 'events', events);
end $$;

-- Whether a search would find a scheduled event by its own topic, type and tags.
create function "goethe".finds_waiting(search jsonb, w "goethe".waiting) returns boolean language sql stable as $$
  select exists (select from jsonb_array_elements(coalesce(search->'items', '[{}]')) item
    where "goethe".fits(
      jsonb_populate_record(null::"goethe".search, (search - 'items') || item),
      jsonb_populate_record(null::"goethe".stored_events,
        jsonb_build_object('topic', w.topic, 'type', w.type, 'tags', w.tags))))
$$;

-- One step of a redaction or a deletion. It looks at the next { limit } events of the { search }'s topic or prefix
-- behind the name { after }, and removes those that match, unless { dryRun }. With { throughMs }, it spares those that
-- were scheduled later. Answers { count, after }; `after` is null at the end.
create function "goethe".remove_waiting(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  wanted jsonb := request->'search';
  first_topic text := coalesce(wanted->'topics'->>0, wanted->>'prefix');
  last_topic text := coalesce(wanted->'topics'->>0, "goethe".prefix_end(wanted->>'prefix'));
  count_max int := request->>'limit';
  seen record;
  seen_count int := 0;
  names jsonb[] := '{}';
  name jsonb;
  count int := 0;
begin
  for seen in select w.topic, w.key,
      "goethe".finds_waiting(wanted, w) and (w.scheduled_ms > (request->>'throughMs')::bigint) is not true as is_found
    from "goethe".waiting w
    where (w.topic, w.key) > (coalesce(request->'after'->>0, first_topic), coalesce(request->'after'->>1, ''))
      and w.topic <= last_topic
    order by w.topic, w.key limit count_max
  loop
    seen_count := seen_count + 1;
    name := jsonb_build_array(seen.topic, seen.key);
    if seen.is_found then names := array_append(names, name); end if;
  end loop;

  if (request->'dryRun')::boolean then
    count := cardinality(names);
  elsif cardinality(names) > 0 then
    perform "goethe".lock_log();
    perform "goethe".note_change();
    for n in 1 .. cardinality(names) loop
      -- The event may have been appended or replaced meanwhile.
      delete from "goethe".waiting w
        where w.topic = names[n]->>0 and w.key = names[n]->>1 and "goethe".finds_waiting(wanted, w);
      count := count + found::int;
    end loop;
  end if;
  return jsonb_build_object('count', count, 'after', case when seen_count = count_max then name end);
end $$;

-- Removes all scheduled events of a topic, and returns their number. The caller holds the log's lock.
create function "goethe".delete_waiting(of_topic text) returns int language plpgsql as $$
declare
  count int;
begin
  delete from "goethe".waiting w where w.topic = of_topic;
  get diagnostics count = row_count;
  if count > 0 then perform "goethe".note_change(); end if;
  return count;
end $$;

-- Appends the scheduled events that are due. Any process does that, in steps under the log's lock. A step stores events
-- and deletes their rows in one transaction, so each event comes exactly once.
--
-- Only JavaScript knows cron patterns. So a step stops at a recurring event, and answers with the recurring events
-- that are due. The process sends a plan for each with its next step: the `occurrence` for the metadata, and the next
-- time as `nextMs`. A plan counts only while its event is at the same position.

-- When the log may append the first event. One that was overdue in an import waits a moment, because the next export may
-- have it as appended, and could then not follow. A call of `appendDue` has { isAsked }, and does not wait.
create function "goethe".due_time(request jsonb, at_ms bigint, now_ms bigint) returns bigint
language plpgsql stable strict as $$
begin
  if at_ms > now_ms or jsonb_exists(request, 'isAsked') then return at_ms; end if;
  return coalesce((select upper(pause) from "goethe".imports where pause @> now_ms and at_ms < lower(pause)), at_ms);
end $$;

-- How long it takes until the first event is due; zero or less if it is due, and null if none waits.
create function "goethe".due_in_ms(request jsonb) returns bigint language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  now_ms bigint := "goethe".time_ms(request);
begin
  return "goethe".due_time(request, (select w.at_ms from "goethe".waiting w order by w.at_ms, w.number limit 1), now_ms)
    - now_ms;
end $$;

-- The name of an event's plan in a request.
create function "goethe".place_of(w "goethe".waiting) returns text language sql immutable as $$
  select w.at_ms::text || ' ' || w.number::text
$$;

-- Appends scheduled events of one topic, without any check. The caller holds the lock, and sets a mark afterwards.
create function "goethe".store_waiting(events "goethe".waiting[], now bigint) returns void language plpgsql as $$
begin
  if cardinality(events) = 0 then return; end if;
  perform "goethe".store((events[1]).topic, greatest("goethe".last_id() + 1, now),
      jsonb_agg(jsonb_build_array(e.type, array_to_string(e.tags, E'\t'), e.metadata, e.ends_at - e.length, e.length)),
      string_agg(e.payload, ''), 0)
    from (
      select w.type, w.tags, w.metadata, w.payload, octet_length(w.payload) as length,
        sum(octet_length(w.payload)) over (rows unbounded preceding) as ends_at
      from unnest(events) w) e;
end $$;

-- Deletes the row of an event, or moves it to the next time of its plan. Returns the event as the log appends it.
create function "goethe".take_waiting(w "goethe".waiting, plan jsonb) returns "goethe".waiting language plpgsql as $$
begin
  if plan->>'nextMs' is null then
    delete from "goethe".waiting x where x.topic = w.topic and x.key = w.key;
  else
    update "goethe".waiting x set at_ms = (plan->>'nextMs')::bigint where x.topic = w.topic and x.key = w.key;
  end if;
  if plan is not null then
    -- This joins texts, because jsonb would reorder the members of the metadata.
    w.metadata := coalesce(left(nullif(w.metadata, '{}'), -1) || ',', '{')
      || '"occurrence":' || (plan->>'occurrence') || '}';
  end if;
  return w;
end $$;

-- The name of an event's condition in the result of `check_due`.
create function "goethe".condition_of(w "goethe".waiting) returns text language sql immutable as $$
  select w.after::text || w.search::text
$$;

-- Tells for the first conditions of due events whether an event up to `through` breaks them. A condition may have to
-- scan many events. That happens here, so only newer events are left for the lock.
create function "goethe".check_due(until_ms bigint, passed text[], count_max int, through bigint) returns jsonb
language plpgsql as $$
declare
  deadline timestamptz := clock_timestamp() + interval '100 milliseconds';
  w "goethe".waiting;
  known jsonb := '{}';
  count int := 0;
begin
  for w in select * from (select * from "goethe".waiting x
      where x.at_ms <= until_ms and coalesce(x.recurrence <> all (passed), true)
      order by x.at_ms, x.number limit count_max) due
    where due.search is not null
  loop
    known := known || jsonb_build_object("goethe".condition_of(w), "goethe".conflict(w.search, w.after, through) is not null);
    count := count + 1;
    exit when count = 100 or clock_timestamp() > deadline;
  end loop;
  return known;
end $$;

-- Takes due events in their order, up to the first one for which the request lacks something. Returns their number.
create function "goethe".take_due(request jsonb, until_ms bigint, passed text[]) returns int language plpgsql as $$
declare
  count_max int := request->>'limit';
  bytes_left int := request->>'bytesMax';
  plans jsonb := request->'plans';
  known_id bigint := "goethe".last_id();
  known jsonb := "goethe".check_due(until_ms, passed, count_max, known_id);
  now bigint;
  w "goethe".waiting;
  plan jsonb;
  is_prevented boolean;
  -- The events that were taken but not stored yet. They have one topic, and share an insert.
  run "goethe".waiting[] := '{}';
  count int := 0;
begin
  perform "goethe".lock_log();
  -- The clock may have gone back meanwhile, and no event may get an id before its time.
  now := "goethe".now(request);
  until_ms := least(until_ms, now / 1000000);
  -- A locked row belongs to a transaction that replaces or removes it. All appends would wait with this step.
  for w in select * from "goethe".waiting x
    where x.at_ms <= until_ms and coalesce(x.recurrence <> all (passed), true)
    order by x.at_ms, x.number limit count_max for update skip locked
  loop
    plan := plans->"goethe".place_of(w);
    exit when w.recurrence is not null and plan is null;
    is_prevented := case when w.search is null then false else (known->"goethe".condition_of(w))::boolean end;
    -- The next step checks this condition before the lock. The first event goes on, so that each step gets ahead.
    exit when is_prevented is null and count > 0;
    if w.search is not null or w.topic <> (run[1]).topic then
      perform "goethe".store_waiting(run, now);
      run := '{}';
    end if;
    if w.search is not null and is_prevented is not true then
      is_prevented := "goethe".conflict(
        w.search, greatest(w.after, case when not is_prevented then known_id end), "goethe".last_id()) is not null;
    end if;
    w := "goethe".take_waiting(w, plan);
    if not is_prevented then run := array_append(run, w); end if;
    count := count + 1;
    bytes_left := bytes_left - "goethe".size_of_waiting(w);
    exit when bytes_left <= 0;
  end loop;
  perform "goethe".store_waiting(run, now);
  return count;
end $$;

-- One step. The request is { limit, bytesMax, plans, plannedMs, passed, notify, isAsked }. The plans cover the time
-- up to `plannedMs`, and `passed` lists the recurrences that this process cannot compute.
--
-- Answers { count, nowMs, nextMs, recurring }: the events that the step has taken, the time of the first one that it
-- has left, and the due events that need a plan.
create function "goethe".append_due(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  now_ms bigint := "goethe".time_ms(request);
  passed text[] := array(select jsonb_array_elements_text(request->'passed'));
  count int := 0;
begin
  if "goethe".due_in_ms(request) <= 0 then
    now_ms := "goethe".time_ms(request);
    count := "goethe".take_due(request, least(now_ms, (request->>'plannedMs')::bigint), passed);
  end if;
  if count > 0 then
    perform "goethe".note_change();
    perform "goethe".mark();
    if jsonb_exists(request, 'notify') then perform pg_notify(request->>'notify', ''); end if;
  end if;
  return jsonb_build_object('count', count, 'nowMs', now_ms,
    'nextMs', "goethe".due_time(request, (select w.at_ms from "goethe".waiting w
      where coalesce(w.recurrence <> all (passed), true) order by w.at_ms, w.number limit 1), now_ms),
    'recurring', array(
      select jsonb_build_object('topic', topic, 'key', key, 'atMs', at_ms, 'order', number, 'recurrence', recurrence)
      from (select w.topic, w.key, w.at_ms, w.number, w.recurrence from "goethe".waiting w
        where w.at_ms <= now_ms and coalesce(w.recurrence <> all (passed), true)
        order by w.at_ms, w.number limit (request->>'limit')::int) due
      where recurrence is not null));
end $$;

-- Takes the event { topic, key } now, if it is at { place }. A recurring one needs a { plan }. Answers 'appended',
-- 'skipped' or 'gone'.
create function "goethe".run_waiting(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  known_id bigint := "goethe".last_id();
  checked "goethe".waiting;
  w "goethe".waiting;
  is_prevented boolean := false;
begin
  select * into checked from "goethe".waiting x where x.topic = request->>'topic' and x.key = request->>'key';
  if checked.search is not null then
    is_prevented := "goethe".conflict(checked.search, checked.after, known_id) is not null;
  end if;

  perform "goethe".lock_log();
  select * into w from "goethe".waiting x where x.topic = request->>'topic' and x.key = request->>'key' for update;
  if not found or "goethe".place_of(w) <> request->>'place' then return '"gone"'; end if;
  if "goethe".condition_of(w) is distinct from "goethe".condition_of(checked) then
    is_prevented := false;
    known_id := 0;
  end if;
  if w.search is not null and not is_prevented then
    is_prevented := "goethe".conflict(w.search, greatest(w.after, known_id), "goethe".last_id()) is not null;
  end if;
  w := "goethe".take_waiting(w, request->'plan');
  perform "goethe".note_change();
  if is_prevented then return '"skipped"'; end if;
  perform "goethe".store_waiting(array[w], "goethe".now(request));
  perform "goethe".mark();
  return '"appended"';
end $$;

-- What projections report about themselves. Their own databases have their authoritative positions.
--
-- The message of an error may quote events, so redactions and deletions clear it. They and the reports of errors take
-- one lock. So a report either sees that its event is gone, or the removal sees the report.

create table "goethe".projections (
  -- A hash of the name and the topics, which may be too long for an index.
  key text collate "C" primary key,
  -- JSON of { name, topics }. It is text, because jsonb would refuse some names.
  names text not null,
  -- Finds the events that the projection applies.
  search jsonb not null,
  version double precision not null,
  last_id bigint not null,
  state text not null,
  -- UNIX nanoseconds.
  updated_at bigint not null,
  -- False once a report came without an instance. Such a program may run for any time in silence.
  has_heartbeats boolean not null,
  -- The last error as { at, attempts, event }, and its message as JSON.
  error jsonb,
  message text
);

-- The instances that run. They may report before their projection is listed.
create table "goethe".projection_instances (
  key text collate "C",
  instance text collate "C",
  -- UNIX nanoseconds.
  runs_until bigint not null,
  primary key (key, instance)
);

create function "goethe".lock_projections() returns void language sql as $$
  select pg_advisory_xact_lock('"goethe".projections'::regclass::oid::int, 0)
$$;

-- Whether the { topic, id } of an error was redacted or removed.
create function "goethe".is_gone(event jsonb) returns boolean language plpgsql stable as $$
begin
  return event is not null and not exists (select from "goethe".stored_events e
    where e.id = (event->>'id')::bigint and e.topic = event->>'topic'
      and not starts_with(coalesce(e.metadata, ''), '{"redacted":{"at":'));
end $$;

-- Notes whether the { instance } of the projection { key } runs. It does for { silenceMs } after a report.
create function "goethe".note_projection_instance(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  now bigint := "goethe".now(request);
begin
  if (request->'isRunning')::boolean then
    insert into "goethe".projection_instances
      values (request->>'key', request->>'instance', now + (request->>'silenceMs')::bigint * 1000000)
      on conflict (key, instance) do update set runs_until = excluded.runs_until;
  else
    delete from "goethe".projection_instances i where i.key = request->>'key' and i.instance = request->>'instance';
  end if;
  delete from "goethe".projection_instances i where i.key = request->>'key' and i.instance = any (array(
    select s.instance from "goethe".projection_instances s
    where s.key = request->>'key' and s.runs_until <= now for update skip locked));
  return null;
end $$;

-- Stores a report; see projection-reports.ts for its request. Answers false if the list has no room for it.
create function "goethe".report_projection(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  now bigint := "goethe".now(request);
  given "goethe".projections := jsonb_populate_record(null::"goethe".projections, request->'report');
  former "goethe".projections;
begin
  perform "goethe".refuse_during_import();
  if given.error is not null or not exists (select from "goethe".projections p where p.key = given.key) then
    perform "goethe".lock_projections();
  end if;
  select * into former from "goethe".projections p where p.key = given.key for update;
  if not found and (select count(*) from "goethe".projections) >= (request->>'countMax')::int then return 'false'; end if;
  if jsonb_exists(request, 'instance') then perform "goethe".note_projection_instance(request); end if;
  given.has_heartbeats := jsonb_exists(request, 'instance') and former.has_heartbeats is not false;

  -- While an update runs two versions, the lower one reports only after a silence.
  if given.version < former.version and now - former.updated_at < (request->>'lowerVersionMs')::bigint * 1000000 then
    update "goethe".projections p set has_heartbeats = given.has_heartbeats where p.key = given.key;
    return 'true';
  end if;

  given.updated_at := now;
  given.last_id := coalesce(given.last_id, former.last_id, 0);
  if given.error is null then
    given.error := former.error;
    given.message := former.message;
  else
    given.error := given.error || jsonb_build_object('at', now::text);
    -- The projection may have read the event before its redaction.
    if "goethe".is_gone(given.error->'event') then given.message := request->>'goneMessage'; end if;
  end if;
  insert into "goethe".projections values (given.*) on conflict (key) do update set
    search = excluded.search, version = excluded.version, last_id = excluded.last_id, state = excluded.state,
    updated_at = excluded.updated_at, has_heartbeats = excluded.has_heartbeats,
    error = excluded.error, message = excluded.message;
  return 'true';
end $$;

-- Takes the projection { key } off the list. Its running instances stay, because it may be listed again.
create function "goethe".remove_projection(request jsonb) returns jsonb language plpgsql set jit = off as $$
begin
  perform "goethe".refuse_during_import();
  delete from "goethe".projections p where p.key = request->>'key';
  delete from "goethe".projection_instances i where (i.key, i.instance) in (
    select s.key, s.instance from "goethe".projection_instances s
    where s.runs_until <= "goethe".now(request) for update skip locked);
  return null;
end $$;

-- Clears the messages of the projections that read the { topic } or a topic with the { prefix }, and the messages
-- about events that are gone. Call it in or after the last step of a redaction or a deletion.
create function "goethe".clear_projection_messages(request jsonb) returns jsonb language plpgsql set jit = off as $$
declare
  of_topic text := request->>'topic';
  prefix text := request->>'prefix';
begin
  perform "goethe".lock_projections();
  update "goethe".projections p set message = null
    where p.message is not null and (
      "goethe".is_gone(p.error->'event')
      or starts_with(coalesce(of_topic, prefix), p.search->>'prefix')
      or starts_with(p.search->>'prefix', prefix)
      or exists (select from jsonb_array_elements_text(p.search->'topics') topic
        where topic = of_topic or starts_with(topic, prefix)));
  return null;
end $$;

-- How far a projection is behind, as { lag, isLagPartial, lagMs }. It looks at no more than `steps_max` events or topics.
create function "goethe".lag_of_projection(p "goethe".projections, mark bigint, now bigint, steps_max int) returns jsonb
language plpgsql stable as $$
declare
  s "goethe".search := jsonb_populate_record(null::"goethe".search, p.search);
  first_id bigint := (select id from "goethe".find(p.search, p.last_id, mark, 1));
  topics text[] := s.topics;
  lag bigint;
begin
  if first_id is null then return '{"lag": 0, "isLagPartial": false, "lagMs": 0}'; end if;
  if topics is null then
    topics := array(select t.topic from "goethe".topics t
      where t.topic >= s.prefix and t.topic < "goethe".prefix_end(s.prefix) order by t.topic limit least(steps_max, 101));
    if cardinality(topics) = least(steps_max, 101) then topics := null; end if;
  end if;
  if topics is not null and s.types is null and s.tags is null and s.items is null then
    -- Sequences have no gaps, so two of them tell the number of events between them.
    select sum(("goethe".topic_end(topic, mark)).sequence - ("goethe".topic_end(topic, p.last_id)).sequence) into lag
      from unnest(topics) topic;
    steps_max := null;
  else
    lag := (select count(*) from "goethe".find(p.search, p.last_id, mark, steps_max + 1));
  end if;
  return jsonb_build_object('lag', least(lag, steps_max), 'isLagPartial', coalesce(lag > steps_max, false),
    'lagMs', greatest((now - first_id) / 1000000, 0));
end $$;

-- All projections. They share { stepsMax } evenly, and none gets more than { eventsMax }.
create function "goethe".list_projections(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  now bigint := "goethe".now(request);
  mark bigint := "goethe".last_mark();
  steps_max int := least((request->>'eventsMax')::int,
    (request->>'stepsMax')::int / (select greatest(count(*), 1) from "goethe".projections));
begin
  return to_jsonb(array(
    select "goethe".lag_of_projection(p, mark, now, steps_max) || jsonb_build_object(
      'names', p.names, 'version', p.version, 'lastId', p.last_id::text, 'state', p.state,
      'updatedAt', p.updated_at::text, 'error', p.error, 'message', p.message,
      'isRunning', case
        when exists (select from "goethe".projection_instances i where i.key = p.key and i.runs_until > now) then true
        when p.has_heartbeats then false
      end)
    from "goethe".projections p order by p.key));
end $$;

-- Appends and schedules in a transaction of the application.
--
-- A call only stages its request, in a row that no other transaction sees. So a transaction that stalls holds no lock
-- of ours, and a rollback, also to a savepoint, takes the request with it. At COMMIT, a deferred trigger joins the
-- requests of the transaction, and makes one call of `write`. That takes the log's lock before it touches a scheduled
-- event, as every append does. If the transaction only schedules, the trigger does not take that lock.
--
-- The trigger stores the outcome of each call in `calls`, where the process finds its receipt. If the log refuses one
-- call, the COMMIT fails, and the error has all that the process needs to explain it.

-- No row outlives its transaction, so the table needs no write-ahead log.
create unlogged table "goethe".staged (
  xid xid8 default pg_current_xact_id(),
  number bigint generated always as identity,
  call text collate "C" not null,
  -- The request of `write` for one append, with { needsLock, terms, limits }. See `stage`.
  request jsonb not null,
  payloads bytea not null,
  statement text default current_query(),
  is_queued boolean not null default false,
  primary key (xid, number)
);

-- Stages one append, and answers { xid, at, isUntidy }. `needsLock` is false if it only changes scheduled events.
-- `terms` goes into the error if the log refuses the append.
--
-- This reads no row of `staged`, because serializable transactions would then conflict with each other.
create function "goethe".stage(this_call text, request jsonb, payloads bytea) returns jsonb language plpgsql as $$
begin
  if (select id from "goethe".log) <> (request->>'logId')::uuid then
    raise 'The transaction belongs to a database with another log' using errcode = 'GT004';
  end if;
  if (request->'needsLock')::boolean then perform "goethe".check_isolation(); end if;
  insert into "goethe".staged (call, request, payloads) values (this_call, request, payloads);
  return jsonb_build_object('xid', pg_current_xact_id()::text, 'at', clock_timestamp(), 'isUntidy', "goethe".is_untidy());
end $$;

-- Deferred triggers run in the order of their causes. This one puts `write_staged` at the end of that queue, so that
-- no deferred constraint of the application waits for a row while the log is locked. It also keeps
-- SET CONSTRAINTS ALL IMMEDIATE from taking the lock early.
create function "goethe".queue_staged() returns trigger language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  set constraints "goethe".write_staged deferred;
  update "goethe".staged set is_queued = true where xid = new.xid and number = new.number;
  return null;
end $$;

-- Joins the staged requests of this transaction to one request of `write`, and checks its size.
create function "goethe".join_staged(out request jsonb, out payloads bytea) language plpgsql as $$
declare
  limits jsonb;
  call_count int;
  event_count bigint;
begin
  with own as (
    select s.number, s.request, s.payloads,
      sum(length(s.payloads)) over (order by s.number) - length(s.payloads) as shift
    from "goethe".staged s where s.xid = pg_current_xact_id())
  select (select own.request from own order by number desc limit 1) || jsonb_build_object(
      'needsLock', bool_or((own.request->'needsLock')::boolean),
      'counts', jsonb_agg(own.request->'counts'->0 order by number),
      'parts', (select jsonb_agg(part || jsonb_build_object('shift', shift + (part->'shift')::int) order by number, n)
        from own, jsonb_array_elements(own.request->'parts') with ordinality as list (part, n))),
    string_agg(own.payloads, '' order by number), count(*)
  into request, payloads, call_count from own;

  if not (request->'needsLock')::boolean then return; end if;
  limits := request->'limits';
  event_count := (select sum(jsonb_array_length(part->'events')) from jsonb_array_elements(request->'parts') part);
  if call_count > (limits->'calls')::int or event_count > (limits->'events')::int
    or length(payloads) > (limits->'bytes')::int then
    raise 'A transaction that appends can have at most % calls, % events and % bytes, but this one has %, % and %',
      limits->'calls', limits->'events', limits->'bytes', call_count, event_count, length(payloads)
      using errcode = 'GT005';
  end if;
end $$;

-- Runs for each staged row. The first run writes them all.
create function "goethe".write_staged() returns trigger language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  joined record;
  own record;
  outcomes jsonb;
  outcome jsonb;
  n int := 0;
begin
  perform from "goethe".staged where xid = new.xid and number = new.number;
  if not found then return null; end if;
  -- Without BEGIN, the statement that has staged the row commits it too. A driver's Sync message has no statement.
  if coalesce(current_query() = new.statement, true) then
    raise 'The client is not in a transaction' using errcode = 'GT004';
  end if;

  joined := "goethe".join_staged();
  perform "goethe".commit_durably();
  if (joined.request->'needsLock')::boolean then
    outcomes := "goethe".write(new.call || ' and others', joined.request, joined.payloads);
    perform "goethe".mark();
  else
    perform "goethe".write_waiting(joined.request, joined.payloads);
  end if;

  for own in select call, request->'terms' as terms from "goethe".staged where xid = new.xid order by number loop
    outcome := outcomes->n;
    n := n + 1;
    -- A repeated append fails too, because its transaction would repeat the application's other changes.
    if not jsonb_exists(outcome, 'stored') then
      raise 'The log refused an append of this transaction' using errcode = 'GT001',
        detail = jsonb_build_object('outcome', outcome, 'terms', own.terms),
        hint = 'Pass this error to errorOfCommit() to get the reason.';
    end if;
    insert into "goethe".calls values (own.call, coalesce(outcome, '{}'));
  end loop;
  delete from "goethe".staged where xid = new.xid;
  return null;
end $$;

create constraint trigger queue_staged after insert on "goethe".staged deferrable initially deferred
  for each row execute function "goethe".queue_staged();
create constraint trigger write_staged after update on "goethe".staged deferrable initially deferred
  for each row execute function "goethe".write_staged();
-- Otherwise a session with `session_replication_role = replica` would commit without its events.
alter table "goethe".staged enable always trigger queue_staged, enable always trigger write_staged;

-- Answers { state, outcome } for the { call } that the transaction { xid } has staged { at } a time. The function is
-- stable, so it sees the transaction's end and its row in `calls` in one snapshot.
create function "goethe".staged_outcome(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  xid xid8 := request->>'xid';
  outcome jsonb := (select answer from "goethe".calls where call = request->>'call');
  status text;
begin
  if outcome is not null then
    -- PostgreSQL lets only one commit with a notification run at a time, so the application's commit sends none.
    if jsonb_exists(request, 'notify') then perform pg_notify(request->>'notify', ''); end if;
    return jsonb_build_object('state', 'committed', 'outcome', outcome,
      'hasStandby', current_setting('synchronous_standby_names') <> '');
  end if;
  begin
    status := pg_xact_status(xid);
  exception when invalid_parameter_value then
    -- The id is in the future: a crash or a failover has taken the transaction with it.
    status := 'aborted';
  end;
  return jsonb_build_object('state', case
    when status = 'aborted' then 'rolledBack'
    when not pg_visible_in_snapshot(xid, pg_current_snapshot()) then 'open'
    when (request->>'at')::timestamptz < clock_timestamp() - (request->>'answerMs')::int * interval '1 millisecond'
      then 'forgotten'
    else 'undone' end);
end $$;

-- As `staged_outcome`, but it answers 'committed' only when a synchronous standby has the transaction too. A COMMIT
-- whose wait for the standby was cancelled or cut off is visible before that. The mark makes this commit wait.
create function "goethe".replicated_outcome(request jsonb) returns jsonb language plpgsql as $$
declare
  answer jsonb := "goethe".staged_outcome(request - 'notify');
begin
  if answer->>'state' = 'committed' then perform "goethe".mark(); end if;
  return answer;
end $$;

-- Remembers which topics have lost events, or their content. Readers learn from it that a trim has overtaken them,
-- and `fold` learns whether a kept state is still right.
--
-- Each step of a trim, a redaction or a deletion gets a number under the log's lock. The numbers ascend, and they
-- follow the clock, so a restored log does not give a number to a second removal.

-- One row for each topic with a removal. It outlives its topic. The row with the empty name stands for all rows that
-- the log has forgotten, and has the highest of their numbers.
create table "goethe".removals (
  topic text collate "C" primary key,
  -- The number of the topic's last removal, and that of its last redaction since it was deleted.
  number bigint not null,
  redaction bigint not null default 0,
  -- The highest id that a trim or a deletion has removed from the topic.
  removed_id bigint not null default 0,
  -- True if the last removal was a deletion.
  is_deleted boolean not null default false,
  -- For the topic's last deletion: its last id, and the last id of the log at that time.
  deleted_id bigint,
  deleted_at_id bigint
);
create index on "goethe".removals (number);
create index on "goethe".removals (redaction);
create index on "goethe".removals (number) where is_deleted;

create function "goethe".next_removal(now bigint) returns bigint language plpgsql stable as $$
begin
  return greatest(now, (select number + 1 from "goethe".removals order by number desc limit 1));
end $$;

create function "goethe".note_trim(of_topic text, through bigint, now bigint) returns void language plpgsql as $$
begin
  insert into "goethe".removals (topic, number, removed_id) values (of_topic, "goethe".next_removal(now), through)
    on conflict (topic) do update set number = excluded.number, removed_id = through, is_deleted = false;
end $$;

create function "goethe".note_redaction(topics text[], now bigint) returns void language plpgsql as $$
declare
  next bigint := "goethe".next_removal(now);
begin
  insert into "goethe".removals (topic, number, redaction) select distinct unnest(topics), next, next
    on conflict (topic) do update set number = next, redaction = next, is_deleted = false;
end $$;

-- `note_trim` has noted the topic's events before. Readers are not told of a server's own topics.
create function "goethe".note_deletion(of_topic text, now bigint) returns void language plpgsql as $$
begin
  update "goethe".removals set number = "goethe".next_removal(now), redaction = 0, is_deleted = true,
      deleted_id = case when not starts_with(topic, '.stream/') then removed_id end, deleted_at_id = "goethe".last_id()
    where topic = of_topic;
end $$;

-- Forgets some of the topics that were deleted before the time { before }. Answers whether there were any.
create function "goethe".forget_deletions(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  before bigint := request->>'before';
begin
  perform from "goethe".removals where is_deleted and number < before order by number limit 1;
  if not found then return 'false'; end if;
  perform "goethe".lock_log();
  with forgotten as (
    delete from "goethe".removals where topic = any (array(
      select topic from "goethe".removals where is_deleted and number < before order by number limit 1000))
    returning number)
  insert into "goethe".removals as m (topic, number) select '', number from forgotten order by number desc limit 1
    on conflict (topic) do update set number = greatest(m.number, excluded.number);
  return 'true';
end $$;

-- The numbers of the last removal and of the last redaction in the topics of a search, as { removal, redaction }.
-- They may be too high, which only makes `fold` check or read again. A forgotten deletion counts for every topic:
-- otherwise, a state from before that deletion would look current again.
create function "goethe".last_removals(search jsonb) returns jsonb language plpgsql stable as $$
declare
  s "goethe".search := jsonb_populate_record(null::"goethe".search, search);
  last_removal bigint;
  last_redaction bigint;
  topic_count int;
begin
  if s.topics is not null then
    select max(number), max(redaction) into last_removal, last_redaction
      from (select * from "goethe".removals where topic = any (s.topics) offset 0) listed;
  elsif s.prefix <> '' then
    select max(number), max(redaction), count(*) into last_removal, last_redaction, topic_count
      from (select * from "goethe".removals
        where topic >= s.prefix and topic < "goethe".prefix_end(s.prefix) order by topic limit 101) first_topics;
  end if;
  if s.prefix = '' or topic_count > 100 then
    last_removal := (select number from "goethe".removals order by number desc limit 1);
    last_redaction := (select redaction from "goethe".removals order by redaction desc limit 1);
  end if;
  return jsonb_build_object(
    'removal', greatest(0, last_removal, (select number from "goethe".removals where topic = ''))::text,
    'redaction', coalesce(last_redaction, 0)::text);
end $$;

-- Removes the oldest events of a topic.
--
-- A process calls `trim` until it is done. Each call takes the log's lock, and removes a bounded number of events from
-- the start of the topic. So between two calls, and after a crash, everybody sees the result of a shorter trim.

-- The last event that one step should remove, or null for none, and whether that step is the last. An event goes if
-- its id is at most `through_id`, if its sequence is at most `through_sequence`, or if it lies within the topic's
-- first `excess_bytes`. No event after `last_id` goes.
create function "goethe".next_step(
  t "goethe".topics, last_id bigint, through_id bigint, through_sequence bigint, excess_bytes bigint,
  out end_id bigint, out is_last boolean)
language plpgsql stable as $$
declare
  count_max constant int := 1000;
  bytes_max constant int := 16 * 1024 * 1024;
begin
  select max(id) filter (where bytes - size < bytes_max),
      count(*) < count_max and count(*) filter (where bytes - size >= bytes_max) = 0
    into end_id, is_last
    from (select *, sum(size) over (rows unbounded preceding) as bytes
      from (select e.id, e.sequence, octet_length(e.payload) as size from "goethe".stored_events e
        where e.topic = any (array[t.topic]) and e.id > t.trimmed_id and e.id <= last_id
        order by e.topic, e.id limit count_max) first_events) summed
    where id <= through_id or sequence <= through_sequence or (excess_bytes > 0 and bytes <= excess_bytes);
end $$;

-- Removes the events of a topic up to an id, and returns their number. The caller holds the lock.
create function "goethe".remove_events(t "goethe".topics, through bigint, now bigint) returns int language plpgsql as $$
declare
  removed record;
begin
  if through is null or through <= t.trimmed_id then return 0; end if;
  perform "goethe".mark();
  with events as (
    delete from "goethe".stored_events e where e.ctid = any (array(
      -- With `=`, the planner could walk the primary key. A comparison of rows would scan to the end of the topic.
      select ctid from "goethe".stored_events
      where topic = any (array[t.topic]) and id > t.trimmed_id and id <= through order by topic, id))
    returning e.id, e.sequence, octet_length(e.payload) as size, "goethe".indexed_tags(e.tags, e.origin_topics) as tags),
  untagged as (
    delete from "goethe".tags where ctid = any (array(
      select (select ctid from "goethe".tags x where x.tag = own.tag and x.id = events.id)
      from events, unnest(events.tags) own (tag))))
  select count(*), max(id) as id, max(sequence) as sequence, sum(size) as bytes into removed from events;
  if removed.count = 0 then return 0; end if;
  update "goethe".topics
    set trimmed_id = removed.id, trimmed_sequence = removed.sequence, trimmed_bytes = trimmed_bytes + removed.bytes
    where topic = t.topic;
  perform "goethe".forget_letters(t.topic, removed.id);
  perform "goethe".note_trim(t.topic, removed.id, now);
  return removed.count;
end $$;

-- All rows meet the condition, but only `forget_producers` names it. Otherwise an append may use this index, and read
-- the results of all producers of its topic.
create index on "goethe".producers (topic, at) where at >= 0;

-- Forgets some of a topic's results of producers from before a time. A producer without results is a new one.
create function "goethe".forget_producers(of_topic text, before bigint) returns void language plpgsql as $$
declare
  old record;
begin
  for old in select r.producer, r.sequence from "goethe".producers r
    where r.topic = of_topic and r.at >= 0 and r.at < before order by r.at limit 1000
  loop
    -- The earlier results go too, even if a clock was set back. Otherwise one of them would count as the last.
    delete from "goethe".producers r
      where r.topic = of_topic and r.producer = old.producer and r.sequence <= old.sequence;
  end loop;
end $$;

-- One step of a trim of { topic } through { throughId }. With { retention }, it also removes what exceeds that count
-- and those bytes, and it removes nothing if the topic has got another retention. A later step passes the { lastId }
-- of the first, so that appends cannot prolong the trim. Answers null if there is no such topic.
create function "goethe".trim(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  retention jsonb := request->'retention';
  t "goethe".topics;
  last_id bigint;
  head record;
  step record;
  hold record;
  held_by text;
  removed int := 0;
  now bigint;
begin
  perform "goethe".lock_log();
  select * into t from "goethe".topics where topic = request->>'topic';
  if not found then return null; end if;
  now := "goethe".now(request);
  last_id := coalesce((request->>'lastId')::bigint, "goethe".last_id());
  head := "goethe".topic_end(t.topic, "goethe".last_id());
  step := "goethe".next_step(t, last_id, (request->>'throughId')::bigint,
    head.sequence - (retention->>'count')::bigint, head.bytes - t.trimmed_bytes - (retention->>'bytes')::bigint);
  if retention is not null and retention is distinct from t.retention then
    step.is_last := true;
  elsif step.end_id is not null then
    hold := "goethe".hold_on(t.topic);
    if hold.through_id < step.end_id then
      held_by := hold.consumer;
      step.end_id := hold.through_id;
      step.is_last := true;
    end if;
    removed := "goethe".remove_events(t, step.end_id, now);
  end if;
  perform "goethe".forget_producers(t.topic, now - (request->>'producerExpiryMs')::bigint * 1000000);
  return jsonb_build_object('count', removed, 'throughSequence', t.trimmed_sequence + removed,
    'heldBy', held_by, 'isLast', step.is_last, 'lastId', last_id::text);
end $$;

-- Keeps topics within their retention.
--
-- Every process has a timer. At each tick, it compares the database's clock with the time that has passed by its own
-- monotonic clock, because a clock that jumps ahead must not remove young events. The processes share the result in
-- `retention_clock`. The first one that finds a run due claims it there, lists the topics, and calls `trim` for them.
-- If it dies, the next run does the rest.

create table "goethe".retention_clock (
  -- Counts the changes of this row.
  version bigint primary key,
  -- The database's time at the last tick of any process, and at the start of the last run.
  ticked_at bigint,
  ran_at bigint,
  -- What core's `RetentionTime` has stored.
  state jsonb
);
insert into "goethe".retention_clock (version) values (0);

create index on "goethe".topics (topic) where retention is not null;

-- Stores { retention } for { topic }, and answers whether there is such a topic.
create function "goethe".set_retention(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  -- The first tick needs an earlier time to compare with.
  update "goethe".retention_clock set version = version + 1, ticked_at = "goethe".now(request) where ticked_at is null;
  perform "goethe".lock_log();
  update "goethe".topics set retention = nullif(request->'retention', 'null') where topic = request->>'topic';
  return to_jsonb(found);
end $$;

create function "goethe".read_retention_clock(request jsonb) returns jsonb language sql stable as $$
  select jsonb_build_object('version', version, 'tickedAt', ticked_at::text, 'ranAt', ran_at::text, 'state', state,
    'now', "goethe".now(request)::text, 'lastId', "goethe".last_mark()::text)
  from "goethe".retention_clock
$$;

-- Stores { tickedAt, ranAt, state }, unless another process has replaced { version }. Answers whether it did.
create function "goethe".write_retention_clock(request jsonb) returns jsonb language plpgsql as $$
begin
  update "goethe".retention_clock
    set version = version + 1, ticked_at = (request->>'tickedAt')::bigint,
      ran_at = coalesce((request->>'ranAt')::bigint, ran_at), state = coalesce(request->'state', state)
    where version = (request->>'version')::bigint;
  return to_jsonb(found);
end $$;

-- The first { limit } topics with a retention after the name { after }. Each has the id of its first event, and tells
-- whether that event exceeds the count or the bytes. The process decides about its age.
create function "goethe".retained_topics(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  mark bigint := "goethe".last_mark();
begin
  return to_jsonb(array(
    select jsonb_build_object('topic', t.topic, 'retention', t.retention, 'firstId', oldest.id::text,
      'isTooLarge', head.sequence - t.trimmed_sequence > (t.retention->>'count')::bigint
        or head.bytes - t.trimmed_bytes - greatest(oldest.size, 1) >= (t.retention->>'bytes')::bigint)
    from "goethe".topics t
      cross join lateral "goethe".topic_end(t.topic, mark) head
      left join lateral (select e.id, octet_length(e.payload) as size from "goethe".stored_events e
        where e.topic = any (array[t.topic]) and e.id > t.trimmed_id and e.id <= mark
        order by e.topic, e.id limit 1) oldest on true
    where t.retention is not null and t.topic > request->>'after'
    order by t.topic limit (request->>'limit')::int));
end $$;

-- Redacts events, and deletes topics. Both are erasures: they must leave the content in no table.
--
-- An erasure takes many steps, so it is a row in `erasures` until it ends. Any process can take the next step, and
-- one does if the caller has died. Each step names the stage and the position that it expects, and does nothing if
-- another process was faster. The stages are:
--
-- 1. 'waiting': the process removes the scheduled events. One that is appended meanwhile is then a stored event.
-- 2. 'events', only for a deletion: each step is a trim, and the last one also removes the topic.
-- 3. 'content': the process walks up the log, and replaces the content of matching events and of dead letters. A dead
--    letter has a higher id than its event, and no consumer writes one during a step. So it either copies the redacted
--    event, or the walk still meets it. The walk ends when one snapshot has nothing more to change up to the last id.
--
-- Only the caller's own steps raise `through_id`. A process that continues an erasure much later must not remove the
-- events that were appended in the meantime.

create table "goethe".erasures (
  -- The name of a call. At the end, the row goes, because its query may name a person. `calls` then has the result.
  name text collate "C" primary key,
  -- { topic } or { prefix }.
  topics jsonb not null,
  -- The options of a redaction as JSON; null for a deletion.
  options text,
  began_at bigint not null,
  stage text not null default 'waiting',
  -- The erasure covers the events up to this id, and their dead letters.
  through_id bigint not null,
  -- The walk has passed this id.
  after_id bigint not null default 0,
  count bigint not null default 0,
  -- False if the erasure may have left events that its caller must still remove.
  is_whole boolean not null default false,
  -- The consumer whose replayed dead letters have stopped a deletion.
  held_by text,
  stepped_at timestamptz not null default clock_timestamp()
);

-- What each step answers: { stage, beganAt, throughId, afterId }, or else { stage: 'done', count, isWhole, heldBy }.
create function "goethe".erasure_state(of_name text) returns jsonb language plpgsql stable as $$
begin
  return coalesce(
    (select jsonb_build_object(
        'stage', stage, 'beganAt', began_at::text, 'throughId', through_id::text, 'afterId', after_id::text)
      from "goethe".erasures where name = of_name),
    (select answer from "goethe".calls where call = of_name),
    '{"stage": "done", "count": 0, "isWhole": false, "heldBy": null}');
end $$;

-- Locks the erasure { name }, if it is still at { stage } and { afterId }. Otherwise all fields are null.
create function "goethe".lock_erasure(request jsonb) returns "goethe".erasures language plpgsql as $$
declare
  job "goethe".erasures;
begin
  update "goethe".erasures set stepped_at = clock_timestamp()
    where name = request->>'name' and stage = request->>'stage' and after_id = (request->>'afterId')::bigint
    returning * into job;
  return job;
end $$;

-- Begins the erasure { name, topics, options }. Answers null for the deletion of a topic that does not exist.
create function "goethe".begin_erasure(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  of_topic text := request->'topics'->>'topic';
  held_by text;
begin
  if not jsonb_exists(request, 'options') then
    if not exists (select from "goethe".topics where topic = of_topic)
      and not exists (select from "goethe".waiting where topic = of_topic) then
      -- A projection may have reported an error after an earlier deletion.
      perform "goethe".clear_projection_messages(request->'topics');
      return null;
    end if;
    held_by := "goethe".replay_holder(of_topic);
    if held_by is not null then
      return jsonb_build_object('stage', 'done', 'count', 0, 'isWhole', false, 'heldBy', held_by);
    end if;
  end if;
  -- This fails during an import. A stored erasure would go on after that, although its call has failed.
  perform "goethe".lock_log();
  insert into "goethe".erasures (name, topics, options, began_at, through_id)
    values (request->>'name', request->'topics', request->>'options', "goethe".now(request), "goethe".last_id());
  return "goethe".erasure_state(request->>'name');
end $$;

-- Ends the stage 'waiting'. { isCaller } tells whether the step is the caller's own.
create function "goethe".pass_waiting(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  job "goethe".erasures := "goethe".lock_erasure(request);
  is_caller boolean := request->>'isCaller';
begin
  -- The lock waits for a transaction that has taken a scheduled event, and is about to append it.
  perform "goethe".lock_log();
  update "goethe".erasures set
      stage = case when options is null then 'events' else 'content' end,
      through_id = case when is_caller then "goethe".last_id() else through_id end,
      is_whole = is_caller and options is not null
    where name = job.name;
  return "goethe".erasure_state(request->>'name');
end $$;

-- One step of the stage 'events'. Until the last one, the topic only looks trimmed, and it takes appends.
create function "goethe".delete_events(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  job "goethe".erasures := "goethe".lock_erasure(request);
  is_caller boolean := request->>'isCaller';
  of_topic text := job.topics->>'topic';
  t "goethe".topics;
  step record;
  now bigint := "goethe".now(request);
begin
  if job.name is null then return "goethe".erasure_state(request->>'name'); end if;
  perform "goethe".lock_cursors();
  perform "goethe".lock_log();
  select * into t from "goethe".topics where topic = of_topic;
  if is_caller then job.through_id := "goethe".last_id(); end if;
  job.held_by := "goethe".replay_holder(of_topic);
  if job.held_by is not null then
    job.through_id := least(job.through_id, t.trimmed_id);
    job.stage := 'content';
  else
    step := "goethe".next_step(t, job.through_id, job.through_id, null, null);
    perform "goethe".remove_events(t, step.end_id, now);
    if step.is_last then
      job.stage := 'content';
      job.is_whole := ("goethe".topic_end(of_topic, "goethe".last_id())).id <= job.through_id;
    end if;
  end if;
  if job.is_whole then
    delete from "goethe".topics where topic = of_topic;
    if found then perform "goethe".note_deletion(of_topic, now); end if;
    delete from "goethe".producers where topic = of_topic;
    perform "goethe".delete_cursors(of_topic);
    if is_caller then perform "goethe".delete_waiting(of_topic); end if;
  end if;
  update "goethe".erasures
    set stage = job.stage, through_id = job.through_id, is_whole = job.is_whole, held_by = job.held_by
    where name = job.name;
  return "goethe".erasure_state(job.name);
end $$;

-- The next events after { afterId } that the walk must look at: those of a { search }, or the dead letters of the
-- topic { origin }. Answers { events, afterId, isLast }. Unlike a read, it also sees events without a mark.
create function "goethe".erasure_page(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  count_max constant int := 500;
  bytes_left int := 16 * 1024 * 1024;
  after bigint := request->>'afterId';
  last_id bigint := "goethe".last_id();
  ids bigint[];
  event_id bigint;
  event record;
  events jsonb[] := '{}';
begin
  if jsonb_exists(request, 'search') then
    ids := array(select id from "goethe".find(request->'search', after, last_id, count_max));
  else
    ids := array(select t.id from "goethe".tags t
      where t.tag = "goethe".origin_tag(request->>'origin') and t.id > after order by t.id limit count_max);
  end if;
  foreach event_id in array ids loop
    select jsonb_build_array(e.id::text, e.sequence, e.topic, e.type, e.tags, e.metadata,
        "goethe".hash_of(e.tags, e.metadata)) as fields, "goethe".size_of(e) as size
      into event from "goethe".stored_events e where e.id = event_id;
    events := array_append(events, event.fields);
    bytes_left := bytes_left - event.size;
    if bytes_left <= 0 or cardinality(events) = count_max then
      return jsonb_build_object('events', events, 'afterId', event_id::text, 'isLast', false);
    end if;
  end loop;
  return jsonb_build_object('events', events, 'afterId', last_id::text, 'isLast', true);
end $$;

-- Tells whether an event is still as the process has read it.
create function "goethe".hash_of(tags text[], metadata text) returns text language sql stable as $$
  select encode(sha256(convert_to(concat(tags, metadata), 'UTF8')), 'base64')
$$;

-- Takes the payload of an event, and replaces its tags and its metadata. Returns its topic, or null if the event is
-- gone or has another hash. The caller holds the lock.
create function "goethe".redact_event(event_id bigint, hash text, kept_tags text[], mark text) returns text
language plpgsql as $$
declare
  old record;
  lost_tag text;
begin
  select e.topic, e.tags, octet_length(e.payload) as size into old from "goethe".stored_events e
    where e.id = event_id and "goethe".hash_of(e.tags, e.metadata) = hash;
  if not found then return null; end if;
  update "goethe".stored_events set payload = '', tags = kept_tags, metadata = mark where id = event_id;
  foreach lost_tag in array old.tags loop
    continue when lost_tag = any (kept_tags);
    delete from "goethe".tags t where t.tag = lost_tag and t.id = event_id;
  end loop;
  update "goethe".topics set trimmed_bytes = trimmed_bytes + old.size where topic = old.topic;
  return old.topic;
end $$;

-- One step of the stage 'content'. It stores { events }, each as [id, hash, tags, metadata], and moves the walk to
-- { nextId }. If another removal has changed one of the events meanwhile, the walk stays, and reads them again.
create function "goethe".redact_events(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  job "goethe".erasures := "goethe".lock_erasure(request);
  event_count int := jsonb_array_length(request->'events');
  -- The topic of each redacted event.
  redacted text[] := '{}';
begin
  if job.name is null then return "goethe".erasure_state(request->>'name'); end if;
  if event_count > 0 then
    perform "goethe".lock_cursors();
    perform "goethe".lock_log();
    redacted := array_remove(array(
      select "goethe".redact_event((e->>0)::bigint, e->>1, string_to_array(e->>2, E'\t'), e->>3)
      from jsonb_array_elements(request->'events') e), null);
    perform "goethe".note_redaction(redacted, "goethe".now(request));
  end if;
  update "goethe".erasures set count = count + cardinality(redacted),
      after_id = case when cardinality(redacted) = event_count then (request->>'nextId')::bigint else after_id end
    where name = job.name;
  return "goethe".erasure_state(job.name);
end $$;

-- The last step. Stored errors may quote the events. They go last, because none is stored about a redacted event.
create function "goethe".end_erasure(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  job "goethe".erasures := "goethe".lock_erasure(request);
begin
  if job.name is null then return "goethe".erasure_state(request->>'name'); end if;
  perform "goethe".lock_cursors();
  perform "goethe".forget_errors();
  perform "goethe".forget_lanes();
  perform "goethe".clear_projection_messages(job.topics);
  delete from "goethe".erasures where name = job.name;
  insert into "goethe".calls (call, answer) values (job.name,
    jsonb_build_object('stage', 'done', 'count', job.count, 'isWhole', job.is_whole, 'heldBy', job.held_by));
  return "goethe".erasure_state(job.name);
end $$;

-- The erasures that have not ended, each as { name, topics, options, state }. With { idleMs }, only those that have
-- had no step for so long.
create function "goethe".pending_erasures(request jsonb) returns jsonb language sql stable as $$
  select coalesce(jsonb_agg(jsonb_build_object(
    'name', name, 'topics', topics, 'options', options, 'state', "goethe".erasure_state(name)) order by began_at), '[]')
  from "goethe".erasures
  where not jsonb_exists(request, 'idleMs')
    or abs(extract(epoch from now() - stepped_at)) * 1000 >= (request->>'idleMs')::int
$$;

-- What an export reads. The process turns these rows into the frames of core's format.
--
-- An export shows one moment, so it is the only call that keeps a connection: it reads everything in one transaction
-- with one snapshot, and takes no lock. It opens an SQL cursor for each part of the log, and fetches it in pages.
--
-- It has the events up to the last id, not the last mark, because their producers and scheduled events are in the
-- snapshot too. The process makes sure that they have a mark before it ends the export.

-- An incremental export repeats the redacted events, so that the log which imports it loses their content too.
create index redacted_events on "goethe".stored_events (id) where starts_with(metadata, '{"redacted":{"at":');

-- The facts for the header of an export of the events { after } an id.
create function "goethe".begin_export(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  first_span int := (
    select number from "goethe".spans where after_id < (request->>'after')::bigint order by number desc limit 1);
begin
  perform "goethe".refuse_during_import();
  return jsonb_build_object('lastId', "goethe".last_id()::text, 'mark', "goethe".last_mark()::text,
    'spans', array(select "goethe".describe_span(s) from "goethe".spans s where number >= coalesce(first_span, 0) order by number),
    'redaction', (select redaction::text from "goethe".removals order by removals.redaction desc limit 1),
    'features', array_remove(array[
      'attributes',
      (select 'idempotency' from "goethe".tags where tag > chr(1) and tag < chr(2) limit 1),
      (select 'schedules' from "goethe".waiting limit 1),
      (select 'recurrences' from "goethe".waiting where recurrence is not null limit 1),
      (select 'lists' from "goethe".cursors where starts_with(topics, '*::') limit 1),
      (select 'fields' from "goethe".cursors where sources <> '{}' or kept_end is not null or is_paused limit 1)], null));
end $$;

-- The name for the topics that all these names have; null if they have none in common.
create function "goethe".common_topics(names text[]) returns text language sql immutable as $$
  select case count(*)
    when 0 then (select name from unnest(names || '*'::text) name
      where not exists (select from unnest(names) other where not "goethe".covers(other, name)) limit 1)
    when 1 then min(topic)
    else '*::' || string_agg(topic, ':') end
  from (select distinct topic from unnest(names) name, unnest("goethe".list_in(name)) topic) listed
  where not exists (select from unnest(names) name where not "goethe".reads(name, topic))
$$;

-- A row of `inherited` as core's `FinishedEvents`, with each range as [from, toId]; null if it has no event.
create function "goethe".export_inherited(i "goethe".inherited) returns json language plpgsql stable as $$
declare
  topics text := "goethe".common_topics(i.within);
begin
  return (select json_build_object('topics', topics, 'except', i.outside, 'ranges', json_agg(json_build_array(
      (case when "goethe".is_several(topics) then after else ("goethe".topic_end(topics, after)).sequence end + 1)::text,
      (id - 1)::text) order by id))
    from (select id, lag(id, 1, i.after_id) over (order by id) as after
      from unnest(i.open_ids || (i.through_id + 1)) id where id > i.after_id and id <= i.through_id + 1) gaps
    where topics is not null and after < id - 1 having count(*) > 0);
end $$;

-- The deliveries of a cursor whose events exist, each as [topic, id, sequence, attempts, delay, before, is interrupted].
-- The delay of a retry counts from `updated_at`. `before` is the id of the topic's previous event. For a cursor of several
-- topics, it is the number of finished events since the previous delivery. An interrupted job was begun, although it has
-- neither an attempt nor a delay.
create function "goethe".export_deliveries(c "goethe".cursors, are_replays boolean) returns json language plpgsql stable as $$
begin
  return (select coalesce(json_agg(json_build_array(topic, id::text, sequence, attempts,
      case when lease is null and due_at is not null then greatest((due_at - c.clock_offset) / 1000000 - c.updated_at / 1000000, 0) end,
      case when are_replays then 0
        when "goethe".is_several(c.topics) then "goethe".count_between(c.topics, coalesce(previous, id), id - 1)
        else ("goethe".topic_end(topic, id - 1)).id end::text,
      attempts = 0 and (went_back or is_suspect) and (lease is not null or due_at is null)) order by id), '[]')
    from (select *, lag(id) over (order by id) as previous
      from "goethe".open_deliveries(c.number, null) where is_replay = are_replays) d);
end $$;

-- The dead letters of a topic that are settled after an id, as ranges [first sequence, last sequence, last id].
create function "goethe".export_settled(of_topic text, after bigint) returns json language plpgsql stable as $$
begin
  return (select json_agg(json_build_array(first, last, last_id::text) order by first) from (
    select min(sequence) as first, max(sequence) as last, max(id) as last_id
    from (select id, sequence, sequence - row_number() over (order by id) as run from "goethe".letters
      where topic = of_topic and id > after and is_settled) settled
    group by run) runs);
end $$;

-- See `ExportedCursor` in export-cursors.ts.
create function "goethe".export_cursor(c "goethe".cursors) returns json language plpgsql stable as $$
begin
  return json_build_object('topics', c.topics, 'consumer', c.consumer, 'readId', c.read_id::text,
    'readSequence', c.read_sequence, 'updatedAt', c.updated_at::text, 'session', abs(c.last_use), 'hold', c.hold,
    'isPaused', c.is_paused, 'query', c.query,
    'deliveries', "goethe".export_deliveries(c, false), 'replays', "goethe".export_deliveries(c, true),
    'lastFinished', "goethe".count_between(c.topics,
      (select coalesce(max(id), c.read_id) from "goethe".open_deliveries(c.number, null) where not is_replay), c.read_id),
    'settled', case when "goethe".is_notes(c) then "goethe".export_settled(c.topics, c.read_id) end,
    'sources', c.sources, 'keptEnd', case when "goethe".waits_to_inherit(c) then c.kept_end::text end,
    'hasHeir', exists (select from "goethe".namesakes(c.topics, c.consumer) heir where jsonb_exists(heir.sources, c.topics)),
    'finished', array(select "goethe".export_inherited(i) from "goethe".inherited i where i.cursor = c.number order by number));
end $$;

-- Opens the SQL cursor 'exported' for a { part } of an export of the events { after } an id. Each row is JSON, or else
-- an event as its line and its payload in base64. Named records come in the order of core's keys.
create function "goethe".open_export(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  exported refcursor := 'exported';
  after_id bigint := request->>'after';
begin
  case request->>'part'
  when 'topics' then
    open exported for select json_build_object('topic', topic, 'firstId', first_id::text, 'trimmedId', trimmed_id::text,
        'trimmedSequence', trimmed_sequence, 'trimmedBytes', trimmed_bytes, 'retention', retention,
        'heldId', case when retention is not null then ("goethe".hold_on(topic)).through_id::text end)
      from "goethe".topics order by topic;
  when 'redactions' then
    open exported for select "goethe".line_of(e) || E'\n' from "goethe".stored_events e
      where starts_with(metadata, '{"redacted":{"at":') and id <= after_id and octet_length(payload) = 0 order by id;
  when 'deletions' then
    open exported for select json_build_array(topic, deleted_id::text, deleted_at_id::text) from "goethe".removals
      where deleted_id > 0 and deleted_at_id >= after_id order by topic;
  when 'events' then
    open exported for select "goethe".line_of(e) || E'\n' || encode(payload, 'base64') from "goethe".stored_events e
      where id > after_id order by id;
  when 'reports' then
    open exported for select json_build_object('names', names, 'search', search, 'version', version, 'state', state,
        'lastId', last_id::text, 'updatedAt', updated_at::text, 'hasHeartbeats', has_heartbeats,
        'error', error, 'message', message)
      from "goethe".projections;
  when 'cursors' then
    open exported for select cursor from (
        select name, "goethe".export_cursor(c) as cursor from "goethe".cursors c
        union all
        -- Settled letters outlive their cursor. Core keeps them in a cursor without a time.
        select name, json_build_object('topics', topic, 'consumer', 'dead-letter-replay', 'settled', "goethe".export_settled(topic, 0))
          from (select distinct topic, topic || ':dead-letter-replay' as name from "goethe".letters where is_settled) notes
          where not exists (select from "goethe".cursors c where c.name = notes.name)) cursors
      order by name;
  when 'producers' then
    open exported for select json_build_array(topic, producer,
        json_agg(json_build_array(sequence, first_id::text, first_sequence, count) order by sequence))
      from "goethe".producers group by topic, producer order by topic || ':' || producer;
  when 'waiting' then
    open exported for select "goethe".describe_waiting(w) from "goethe".waiting w order by topic || ':' || key;
  end case;
  return null;
end $$;

-- The next rows of that cursor, up to the one that reaches { bytesMax }. A page without rows closes the cursor.
create function "goethe".fetch_export(request jsonb) returns setof text language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  exported refcursor := 'exported';
  bytes_max int := request->>'bytesMax';
  bytes int := 0;
  line text;
begin
  while bytes < bytes_max loop
    fetch exported into line;
    exit when not found;
    return next line;
    bytes := bytes + octet_length(line);
  end loop;
  if bytes = 0 then close exported; end if;
end $$;

-- Imports an export. The process decodes its frames, and sends them in steps, each of which is one transaction.
--
-- 1. `begin_import` blocks all other writes. It ends the current span of the history, so each writer comes to
--    `refuse_during_import` when it tries to begin the next one. Appends pay nothing for that check at other times.
-- 2. The topics of the export go into `imported_topics`. `check_import` compares them with those of the log. It is the
--    last step that can refuse the export, and the first that changes the log.
-- 3. An export has all records, so the next steps delete the cursors, producers, scheduled events and reports of the log.
--    Then they repeat the trims and deletions of the exported log, and add its topics.
-- 4. Events follow in their order, and then the records. `end_import` lets the writers in again.
--
-- After an interruption, the next import begins again at the first step, and leaves out the events that the log has.
-- Nothing tells a dead importer from a slow one, so a new import takes the log over, and the earlier one fails.

-- The last import, if there has been one.
create table "goethe".imports (
  -- The id of the exported log.
  log_id text primary key,
  -- The name of the call that may take the next step.
  owner text not null,
  -- 'checking' while a refusal would still leave a complete log, then 'copying', and 'complete'.
  stage text not null,
  -- The point of the last export that has passed the checks.
  point text,
  -- The last id and the `records_hash` with which the last import has ended.
  through_id bigint,
  records_hash numeric,
  -- From its end on, in UNIX milliseconds; see `due_time`.
  pause int8range
);
create unique index imports_has_one_row on "goethe".imports ((true));

create table "goethe".imported_topics (
  topic text collate "C" primary key,
  first_id bigint not null,
  trimmed_id bigint not null,
  trimmed_sequence bigint not null,
  retention jsonb,
  -- Consumers of the exported log keep the events after this id from the retention.
  held_id bigint
);

create function "goethe".is_importing() returns boolean language plpgsql stable as $$
begin
  return exists (select from "goethe".imports where stage <> 'complete');
end $$;

create function "goethe".refuse_during_import() returns void language plpgsql stable as $$
begin
  if "goethe".is_importing() then raise 'An import into this log is incomplete' using errcode = 'GT010'; end if;
end $$;

-- Changes when a cursor moves or a scheduled event changes, but not when a reader only takes its cursor over.
create function "goethe".records_hash() returns numeric language sql stable as $$
  select coalesce(sum(hashtextextended(record, 0)), 0) from (
    select concat_ws(' ', name, read_id, updated_at, hold, is_paused) from "goethe".cursors where updated_at > 0 or hold
    union all
    select concat_ws(' ', topic, key, at_ms, number, md5(payload), metadata) from "goethe".waiting) records (record)
$$;

-- Answers the log's { lastId }, and its last import as { imported }.
create function "goethe".describe_import(request jsonb) returns jsonb language plpgsql stable as $$
declare
  last_id bigint := "goethe".last_id();
begin
  return jsonb_build_object('lastId', last_id::text, 'imported', (
    select jsonb_build_object('logId', log_id, 'owner', owner, 'isComplete', stage <> 'copying', 'point', point,
      'throughId', case when stage = 'copying' then last_id else through_id end::text)
    from "goethe".imports));
end $$;

-- Begins the import { owner, logId }, if `describe_import` still has this { lastId } and { formerOwner }. Answers null,
-- or why it refuses: 'changed', 'erasing' or 'ownChanges'.
create function "goethe".begin_import(request jsonb) returns jsonb language plpgsql set jit = off as $$
declare
  former "goethe".imports;
  last_id bigint;
begin
  perform "goethe".lock_cursors();
  perform pg_advisory_xact_lock('"goethe".log'::regclass::oid::int, 0);
  -- A transaction that only schedules takes neither of these locks.
  lock table "goethe".waiting in share mode;
  select * into former from "goethe".imports for update;
  last_id := "goethe".last_id();
  if last_id <> (request->>'lastId')::bigint or former.owner is distinct from request->>'formerOwner' then
    return '"changed"';
  end if;
  if exists (select from "goethe".erasures) then return '"erasing"'; end if;
  if former.stage is distinct from 'copying' and "goethe".records_hash() <> coalesce(former.records_hash, 0) then
    return '"ownChanges"';
  end if;
  delete from "goethe".imports;
  insert into "goethe".imports values (request->>'logId', request->>'owner',
    case when last_id = 0 or former.stage = 'copying' then 'copying' else 'checking' end,
    former.point, former.through_id, former.records_hash);
  update "goethe".spans set incarnation = '' where incarnation <> '';
  delete from "goethe".imported_topics;
  -- An interrupted import of another export may have left topics without events.
  if last_id = 0 then delete from "goethe".topics; delete from "goethe".removals; end if;
  return null;
end $$;

-- Each later step calls this first. No other writer runs then, so a step needs no other lock.
create function "goethe".lock_import(request jsonb) returns void language plpgsql as $$
begin
  perform from "goethe".imports where owner = request->>'owner' for update;
  if not found then raise 'Another import has taken the log over' using errcode = 'GT011'; end if;
end $$;

create function "goethe".import_topics(request jsonb) returns jsonb language plpgsql as $$
begin
  perform "goethe".lock_import(request);
  insert into "goethe".imported_topics select * from jsonb_populate_recordset(null::"goethe".imported_topics, request->'rows');
  return null;
end $$;

-- Whether the export lifts a limit of the log's own retention, or holds events that the log has trimmed.
create function "goethe".keeps_longer(theirs "goethe".imported_topics, own "goethe".topics) returns boolean
language sql immutable as $$
  select own.retention is not null and ((theirs.held_id < own.trimmed_id) is true or exists (
    select from jsonb_each(own.retention) bound where (theirs.retention->bound.key <= bound.value) is not true))
$$;

-- Refuses an export that ends at { lastId } if the log cannot get its events, and answers { refused: the topic,
-- isDeleted }. Otherwise it stores the { point } and the { spans } of the export, keeps the log's spans before
-- { firstSpan }, and answers the topics whose events the log has removed as { lacking }.
create function "goethe".check_import(request jsonb) returns jsonb language plpgsql set jit = off as $$
declare
  last_id bigint := "goethe".last_id();
  topic record;
  lacking text[] := '{}';
begin
  perform "goethe".lock_import(request);
  for topic in select i.topic as name, t.topic is null as is_deleted, "goethe".keeps_longer(i, t) as is_kept
    from "goethe".imported_topics i left join "goethe".topics t on t.topic = i.topic and t.first_id = i.first_id
    where i.first_id <= last_id and (t.topic is null or t.trimmed_sequence > i.trimmed_sequence) order by i.topic
  loop
    if topic.is_kept or (topic.is_deleted and (request->>'lastId')::bigint > last_id) then
      update "goethe".imports set stage = 'complete' where stage = 'checking';
      return jsonb_build_object('refused', topic.name, 'isDeleted', topic.is_deleted);
    end if;
    if cardinality(lacking) < (request->>'lackingMax')::int then lacking := lacking || topic.name; end if;
  end loop;
  update "goethe".imports set stage = 'copying', point = request->>'point';
  delete from "goethe".spans where number >= (request->>'firstSpan')::int;
  insert into "goethe".spans (number, name, after_id, after_change, incarnation, imported)
    select (s->'number')::int, s->>'name', (s->>'afterId')::bigint, 0, '', s from jsonb_array_elements(request->'spans') s;
  return jsonb_build_object('lacking', lacking);
end $$;

-- Deletes some of the log's records. Answers whether none is left.
create function "goethe".clear_records(request jsonb) returns jsonb language plpgsql set jit = off as $$
declare
  count_max constant int := 10000;
  name text;
  count int;
begin
  perform "goethe".lock_import(request);
  foreach name in array '{deliveries, lanes, instances, inherited, cursors, producers, waiting, projections}'::text[] loop
    execute format('delete from "goethe".%I where ctid = any (array(select ctid from "goethe".%I limit $1))', name, name)
      using count_max;
    get diagnostics count = row_count;
    if count = count_max then return 'false'; end if;
  end loop;
  update "goethe".letters set is_settled = false where is_settled;
  return 'true';
end $$;

-- Repeats trims and deletions in the log's topics { after } a name. Answers the name for the next step, or null.
create function "goethe".import_removals(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  after text := request->>'after';
  last_id bigint := "goethe".last_id();
  now bigint := "goethe".now(request);
  work_left int := 1000;
  t "goethe".topics;
  theirs "goethe".imported_topics;
  is_deleted boolean;
  step record;
begin
  perform "goethe".lock_import(request);
  for t in select * from "goethe".topics where topic > request->>'after' order by topic loop
    if work_left <= 0 then return to_jsonb(after); end if;
    select * into theirs from "goethe".imported_topics where topic = t.topic;
    is_deleted := not found or theirs.first_id > t.first_id;
    if is_deleted or theirs.trimmed_id > t.trimmed_id then
      step := "goethe".next_step(t, last_id, case when is_deleted then last_id else theirs.trimmed_id end, null, null);
      work_left := work_left - "goethe".remove_events(t, step.end_id, now);
      if not step.is_last then return to_jsonb(after); end if;
    end if;
    if is_deleted then
      delete from "goethe".topics where topic = t.topic;
      perform "goethe".note_deletion(t.topic, now);
    end if;
    after := t.topic;
    work_left := work_left - 1;
  end loop;
  return null;
end $$;

-- Adds or updates the export's topics { after } a name. Answers the name for the next step, or null.
create function "goethe".apply_topics(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  last_id bigint := "goethe".last_id();
  theirs "goethe".imported_topics;
  own "goethe".topics;
begin
  perform "goethe".lock_import(request);
  for theirs in select * from "goethe".imported_topics where topic > request->>'after' order by topic limit 2000 loop
    select * into own from "goethe".topics where topic = theirs.topic;
    if not found and theirs.first_id > last_id then
      insert into "goethe".topics (topic, first_id) values (theirs.topic, theirs.first_id) returning * into own;
    end if;
    continue when own.first_id is distinct from theirs.first_id
      or (own.trimmed_id >= theirs.trimmed_id and own.retention is not distinct from theirs.retention);
    update "goethe".topics set retention = theirs.retention, trimmed_id = greatest(trimmed_id, theirs.trimmed_id),
      trimmed_sequence = greatest(trimmed_sequence, theirs.trimmed_sequence) where topic = theirs.topic;
    if theirs.trimmed_id > own.trimmed_id then
      perform "goethe".note_trim(theirs.topic, theirs.trimmed_id, "goethe".now(request));
    end if;
  end loop;
  return to_jsonb(theirs.topic);
end $$;

-- Notes deleted topics, each as [topic, its last id, the log's last id at that time].
create function "goethe".import_deletions(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  note jsonb;
begin
  perform "goethe".lock_import(request);
  for note in select jsonb_array_elements(request->'rows') loop
    insert into "goethe".removals as m (topic, number, removed_id, is_deleted, deleted_id, deleted_at_id)
      values (note->>0, "goethe".next_removal("goethe".now(request)), (note->>1)::bigint,
        not exists (select from "goethe".topics where topic = note->>0), (note->>1)::bigint, (note->>2)::bigint)
      on conflict (topic) do update set removed_id = greatest(m.removed_id, excluded.removed_id),
        deleted_id = greatest(m.deleted_id, excluded.deleted_id),
        deleted_at_id = greatest(m.deleted_at_id, excluded.deleted_at_id);
  end loop;
  return null;
end $$;

-- Redacts the events that the exported log has redacted, each as [id, tags, metadata]. It brings no tag back.
create function "goethe".import_redactions(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  perform "goethe".lock_import(request);
  perform "goethe".note_redaction(array(
    select "goethe".redact_event(e.id, "goethe".hash_of(e.tags, e.metadata),
      array(select tag from unnest(e.tags) tag where tag = any (theirs.tags)), theirs.metadata)
    from jsonb_array_elements(request->'rows') r,
      lateral (select string_to_array(r->>1, E'\t') as tags, r->>2 as metadata) theirs,
      lateral (select * from "goethe".stored_events where id = (r->>0)::bigint offset 0) e
    where e.metadata is distinct from theirs.metadata or not e.tags <@ theirs.tags or octet_length(e.payload) > 0),
    "goethe".now(request));
  return null;
end $$;

-- Inserts the next events, and answers their { count } and { bytes }. The request has { payloads } in base64, and
-- { topics }, each as [topic, events]. An event is [id, sequence, the event as `store` takes it, consumer, its topics].
-- The last two are those of a dead letter. An export may still have events that are trimmed.
create function "goethe".import_events(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  payloads bytea := decode(request->>'payloads', 'base64');
  last_id bigint := "goethe".last_id();
  result record;
begin
  perform "goethe".lock_import(request);
  with listed as materialized (
    select g->>0 as topic, e.*, before.bytes + e.bytes as topic_bytes,
      t.trimmed_id is null or e.sequence <> before.sequence + e.n as is_misplaced
    from jsonb_array_elements(request->'topics') g
      left join lateral (select trimmed_id from "goethe".topics where topic = g->>0 offset 0) t on true,
      "goethe".topic_end(g->>0, last_id) before,
      lateral (select (r->>0)::bigint as id, (r->1)::bigint as sequence, r->2 as event,
          r->>3 as consumer, r->>4 as consumer_topics, row_number() over w as n, sum((r->2->4)::int) over w as bytes
        from jsonb_array_elements(g->1) r where (r->>0)::bigint > coalesce(t.trimmed_id, 0)
        window w as (rows unbounded preceding)) e),
  stored as (
    insert into "goethe".stored_events
      (id, sequence, topic_bytes, topic, type, tags, metadata, payload, origin_topics, origin_ids)
    select id, sequence, topic_bytes, topic, event->>0, string_to_array(event->>1, E'\t'), event->>2,
      substr(payloads, (event->3)::int + 1, (event->4)::int),
      string_to_array(event->>5, E'\t'), string_to_array(event->>6, E'\t')::bigint[]
    from listed order by id
    returning id, "goethe".indexed_tags(tags, origin_topics) as tags),
  tagged as (insert into "goethe".tags select unnest(tags), id from stored),
  lettered as (
    insert into "goethe".letters select topic, id, sequence, consumer, consumer_topics, split_part(event->>5, E'\t', 1), false
    from listed where consumer is not null)
  select count(*), coalesce(sum((event->4)::int), 0) as bytes, min(topic) filter (where is_misplaced) as misplaced,
      array_agg(topic) filter (where starts_with(event->>2, '{"redacted":{"at":')) as redacted
    into result from listed;
  if result.misplaced is not null then
    raise 'The export lacks events of topic ''%'', or the topic itself', result.misplaced using errcode = 'GT012';
  end if;
  -- A state that `fold` has kept in the exported log may have their content.
  if result.redacted is not null then perform "goethe".note_redaction(result.redacted, "goethe".now(request)); end if;
  insert into "goethe".marks (id) values ((request->>'lastId')::bigint);
  return jsonb_build_object('count', result.count, 'bytes', result.bytes);
end $$;

-- Inserts rows of { producers }, { waiting } and { projections }. A payload is in base64.
create function "goethe".import_records(request jsonb) returns jsonb language plpgsql as $$
declare
  now bigint := "goethe".now(request);
begin
  perform "goethe".lock_import(request);
  insert into "goethe".producers
    select topic, producer, sequence, first_id, first_sequence, count, coalesce(nullif(first_id, 0), now)
    from jsonb_populate_recordset(null::"goethe".producers, request->'producers');
  -- In a directory, the number of a scheduled event is the time in microseconds at which it was scheduled.
  insert into "goethe".waiting
    (topic, key, at_ms, number, scheduled_ms, type, tags, metadata, payload, unless, search, after, recurrence)
    select topic, key, at_ms, number, least(number / 1000, now / 1000000), type, tags, metadata,
      decode(encode(payload, 'escape'), 'base64'), unless, search, after, recurrence
    from jsonb_populate_recordset(null::"goethe".waiting, request->'waiting');
  insert into "goethe".projections select * from jsonb_populate_recordset(null::"goethe".projections, request->'projections');
  return null;
end $$;

-- Inserts cursors; see `rowOfCursor` in import-cursors.ts. Places are those of `place_before`.
create function "goethe".import_cursors(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  given jsonb;
  c "goethe".cursors;
  place record;
  range jsonb;
begin
  perform "goethe".lock_import(request);
  for given in select jsonb_array_elements(request->'rows') loop
    c := jsonb_populate_record(null::"goethe".cursors, given);
    for range in select jsonb_array_elements(given->'settled') loop
      update "goethe".letters set is_settled = true where topic = c.topics
        and id > (select id from "goethe".place_before(c.topics, range->0))
        and id <= (select id from "goethe".place_before(c.topics, range->1));
    end loop;
    continue when "goethe".is_notes(c) and c.updated_at = 0;
    if jsonb_exists(given, 'unread') then
      place := "goethe".place_before(c.topics, given->'unread');
      c.read_id := place.id;
      c.read_sequence := place.sequence;
    end if;
    insert into "goethe".cursors
      (topics, consumer, read_id, read_sequence, updated_at, hold, start_id, last_use, sources, kept_end, is_paused)
      values (c.topics, c.consumer, c.read_id, c.read_sequence, c.updated_at, c.hold, c.start_id, c.last_use, c.sources,
        c.kept_end, c.is_paused)
      returning number into c.number;
    insert into "goethe".inherited (cursor, within, outside, after_id, through_id)
      select c.number, array[f.topics], f.outside, ("goethe".place_before(f.topics, f.first)).id, f.through_id
      from jsonb_to_recordset(given->'finished') as f (topics text, outside text[], first jsonb, through_id bigint);
  end loop;
  return null;
end $$;

-- The first { limit } events of some { topics } in { ranges }, each of which is [first place, place behind it].
-- An event is [index of its range, id, sequence, topic, type, tags, metadata].
create function "goethe".events_in_ranges(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  topics text := request->>'topics';
  count_max int := request->>'limit';
begin
  return to_jsonb(array(
    select jsonb_build_array(n - 1, e.id::text, e.sequence, e.topic, e.type, e.tags, e.metadata)
    from jsonb_array_elements(request->'ranges') with ordinality as list (range, n),
      "goethe".find("goethe".search_in(topics, null),
        ("goethe".place_before(topics, range->0)).id, ("goethe".place_before(topics, range->1)).id, count_max) e
    limit count_max));
end $$;

-- Adds deliveries to the cursor { topics, consumer }, each as [id, attempts, a time, the delay of its retry since,
-- is interrupted].
create function "goethe".import_deliveries(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".cursor_of(request);
  is_replay boolean := request->'isReplay';
begin
  perform "goethe".lock_import(request);
  insert into "goethe".deliveries (cursor, id, topic, sequence, is_replay, rank, attempts, due_at, went_back)
    select c.number, e.id, e.topic, e.sequence, is_replay, case when is_replay then e.origin_ids[1] else e.id end,
      (r->1)::int, "goethe".later((r->>2)::bigint, (r->>3)::numeric),
      r->>3 is not null or (r->4)::boolean
    from jsonb_array_elements(request->'rows') r,
      lateral (select * from "goethe".stored_events where id = (r->>0)::bigint offset 0) e
    where c.number is not null on conflict do nothing;
  return null;
end $$;

-- The last step. The export ends at { lastId }. Overdue scheduled events wait for another { pauseMs }.
create function "goethe".end_import(request jsonb) returns jsonb language plpgsql set jit = off as $$
declare
  last_number bigint := (select max(number) from "goethe".waiting);
  now_ms bigint := "goethe".time_ms(request);
  deleted text;
begin
  perform "goethe".lock_import(request);
  insert into "goethe".marks (id) values ((request->>'lastId')::bigint);
  -- Events that are scheduled from now on come after the imported ones with the same time.
  if last_number is not null then
    perform setval(name, greatest(last_number, nextval(name))) from pg_get_serial_sequence('"goethe".waiting', 'number') name;
  end if;
  -- This log has deleted these topics of the export itself, so their cursors and producers must not come back.
  for deleted in select topic from "goethe".imported_topics i
    where not exists (select from "goethe".topics t where t.topic = i.topic and t.first_id = i.first_id)
  loop
    delete from "goethe".producers where topic = deleted;
    delete from "goethe".deliveries where cursor in (select number from "goethe".cursors where topics = deleted);
    delete from "goethe".cursors where topics = deleted;
  end loop;
  delete from "goethe".imported_topics;
  -- See `set_retention`.
  update "goethe".retention_clock set version = version + 1, ticked_at = "goethe".now(request) where ticked_at is null;
  -- This wakes the processes that wait. `note_change` would also begin a span.
  insert into "goethe".changes default values;
  update "goethe".imports set stage = 'complete', through_id = "goethe".last_id(), records_hash = "goethe".records_hash(),
    pause = int8range(now_ms, now_ms + (request->>'pauseMs')::int);
  return null;
end $$;

-- Checks that the tables of the log agree with each other. PostgreSQL itself checks their bytes.
--
-- Each function checks the next { limit } rows of one table in one snapshot, and takes no lock. The request has the
-- key of the last checked row as { after }. The answer is { count, after, problems }, and a problem is
-- [topic, key, message].

create function "goethe".problem_with_event(e "goethe".stored_events) returns text language plpgsql stable as $$
declare
  t "goethe".topics := (select x from "goethe".topics x where x.topic = e.topic);
  before record := "goethe".topic_end(e.topic, e.id - 1);
  -- Unlike `octet_length(e.payload)`, this reads a payload that PostgreSQL stores outside its row.
  size int := octet_length(e.payload || '');
  own text;
begin
  if t.topic is null or e.id < t.first_id or e.id <= t.trimmed_id then return 'does not belong to the topic'; end if;
  if e.sequence <> before.sequence + 1 then
    return format('has the sequence %s, but follows the sequence %s', e.sequence, before.sequence);
  end if;
  if before.id > t.trimmed_id and e.topic_bytes - before.bytes <> size and not "goethe".is_redacted(e) then
    return format('has %s bytes, but was stored with %s', size, e.topic_bytes - before.bytes);
  end if;
  foreach own in array "goethe".indexed_tags(e.tags, e.origin_topics) loop
    perform from "goethe".tags x where x.tag = own and x.id = e.id;
    if not found then return 'is missing in the index of tags'; end if;
  end loop;
  return null;
end $$;

-- A page also ends with the event that reaches { bytesMax }.
create function "goethe".verify_events(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  return (select jsonb_build_object('count', count(*), 'after', jsonb_build_array(max(id)::text), 'problems',
      jsonb_agg(jsonb_build_array(topic, id::text, format('Event %s of topic ''%s'' %s', id, topic, problem)))
        filter (where problem is not null))
    from (select (e).id, (e).topic, "goethe".problem_with_event(e) as problem
      from (select e, sum("goethe".size_of(e)) over (rows unbounded preceding) - "goethe".size_of(e) as bytes_before
        from (select e from "goethe".stored_events e where id > coalesce((request->'after'->>0)::bigint, 0)
          order by id limit (request->>'limit')::int) first_events) summed
      where bytes_before < (request->>'bytesMax')::int offset 0) page);
end $$;

create function "goethe".verify_tags(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
  return (select jsonb_build_object('count', count(*), 'after', jsonb_agg(jsonb_build_array(tag, id::text))->-1, 'problems',
      jsonb_agg(jsonb_build_array(null, id::text, format('The index has a tag for event %s, which is gone or lacks it', id)))
        filter (where is_right is not true))
    from (select t.tag, t.id, (select t.tag = any ("goethe".indexed_tags(e.tags, e.origin_topics))
        from "goethe".stored_events e where e.id = t.id) as is_right
      from "goethe".tags t
      where (t.tag, t.id) > (coalesce(request->'after'->>0, ''), coalesce((request->'after'->>1)::bigint, 0))
      order by t.tag, t.id limit (request->>'limit')::int) page);
end $$;

create function "goethe".verify_cursors(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  last_id bigint := "goethe".last_id();
begin
  return (select jsonb_build_object('count', count(*), 'after', jsonb_build_array(max(name)), 'problems',
      jsonb_agg(jsonb_build_array(topics, name, format('Cursor ''%s'' of ''%s'' is beyond the last event', consumer, topics)))
        filter (where read_id > last_id or read_sequence > ("goethe".topic_end(topics, last_id)).sequence))
    from (select * from "goethe".cursors where name > coalesce(request->'after'->>0, '')
      order by name limit (request->>'limit')::int) page);
end $$;

create function "goethe".verify_topics(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  last_id bigint := "goethe".last_id();
begin
  -- An incomplete import has topics whose events are still to come.
  return (select jsonb_build_object('count', count(*), 'after', jsonb_build_array(max(topic)), 'problems',
      jsonb_agg(jsonb_build_array(topic, topic, format('Topic ''%s'' has no event, although none was trimmed', topic)))
        filter (where ("goethe".topic_end(topic, last_id)).sequence = 0 and not "goethe".is_importing()))
    from (select topic from "goethe".topics where topic > coalesce(request->'after'->>0, '')
      order by topic limit (request->>'limit')::int) page);
end $$;

create function "goethe".verify_producers(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  last_id bigint := "goethe".last_id();
  after jsonb := coalesce(request->'after', '["", "", 0]');
begin
  return (select jsonb_build_object('count', count(*), 'after', jsonb_agg(jsonb_build_array(topic, producer, sequence))->-1,
      'problems', jsonb_agg(jsonb_build_array(topic, concat_ws(':', topic, producer, sequence),
          format('Producer ''%s'' has appended events that topic ''%s'' lacks', producer, topic)))
        filter (where first_sequence + count - 1 > ("goethe".topic_end(topic, last_id)).sequence))
    from (select * from "goethe".producers where (topic, producer, sequence) > (after->>0, after->>1, (after->2)::bigint)
      order by topic, producer, sequence limit (request->>'limit')::int) page);
end $$;

-- What the servers of a log share. They are equal, and none of them keeps anything that another one needs.

-- Each server signs its tickets with this secret, so the others accept them. A ticket only lets its bearer read events.
create table "goethe".server_secret (secret text not null);
insert into "goethe".server_secret values (gen_random_uuid()::text || gen_random_uuid()::text);

create function "goethe".secret_of_servers(request jsonb) returns jsonb language sql stable as $$
  select to_jsonb(secret) from "goethe".server_secret
$$;

-- The numbers in a server's status that any process can change.
create function "goethe".describe_progress(request jsonb) returns jsonb language plpgsql stable as $$
begin
  return jsonb_build_object(
    'lastId', "goethe".last_mark()::text,
    'clockBehindMs', greatest(("goethe".last_mark() - "goethe".now(request)) / 1000000, 0),
    'pendingErasures', (select count(*) from "goethe".erasures),
    'scheduledOverdueMs', greatest(-"goethe".due_in_ms(request), 0));
end $$;

-- Whether the topics of a cursor are all among those for which a caller has a right. Each element of `allowed` is a
-- topic, '*' or { prefix }. Null allows all.
create function "goethe".are_among(topics text, allowed jsonb) returns boolean language plpgsql immutable as $$
declare
  listed text[] := "goethe".list_in(topics);
begin
  return allowed is null or not exists (
    select from unnest(coalesce(listed, array[substr(topics, 3)])) name
    where not exists (select from jsonb_array_elements(allowed) one
      where one = '"*"' or starts_with(name, one->>'prefix') or (listed is not null and one = to_jsonb(name))));
end $$;

-- Workers whose programs reach the log through servers. Each of their requests may reach another server, and a server
-- may die between two of them. So the database has all that a server would otherwise remember: the worker's options,
-- and the numbers by which its program names its leases.

create table "goethe".remote_workers (
  -- The first part of each token. It never comes again, so an old token names no new delivery.
  id uuid primary key,
  -- Its name in `instances`. Over HTTP, it is a hash of the request, by which the next one finds the worker.
  instance text collate "C" not null,
  -- A hash of the caller and of the name that its program has chosen, if any.
  program text collate "C",
  -- The caller, the consumer and the options, as JSON.
  definition text not null,
  team bigint not null,
  last_number bigint not null default 0,
  -- All deliveries before this number have ended, so a step need not pass over their rows, dead or lost.
  open_from bigint not null default 1,
  -- Up to this number, a delivery without a row may have been lost.
  forgotten_to bigint not null default 0,
  -- Only this stream or request gets events. It has replaced all those with a lower `turn`.
  holder text,
  turn numeric not null default 0,
  has_left boolean not null default false,
  used_at timestamptz not null default now()
) with (fillfactor = 50);
create unique index on "goethe".remote_workers (instance) where not has_left;
create index on "goethe".remote_workers (program);

create table "goethe".remote_deliveries (
  worker uuid,
  number bigint,
  id bigint not null,
  lease text collate "C" not null,
  attempt int not null,
  -- False while the program has only prefetched the event.
  is_begun boolean not null,
  -- Set once the lease has ended without an ack, a nack or a postponement.
  lost_at timestamptz,
  primary key (worker, number)
) with (autovacuum_vacuum_scale_factor = 0.02);

create function "goethe".open_rows(w "goethe".remote_workers) returns setof "goethe".remote_deliveries language sql stable as $$
  select * from "goethe".remote_deliveries r where r.worker = w.id and r.number >= w.open_from and r.lost_at is null
$$;

-- The row in `deliveries` while the lease lasts.
create function "goethe".leased_row(of_cursor bigint, r "goethe".remote_deliveries) returns setof "goethe".deliveries
language sql stable as $$
  select * from "goethe".deliveries d where d.cursor = of_cursor and d.id = r.id and d.lease || '' = r.lease offset 0
$$;

-- A request may arrive after its program has left. A row in `calls` tells so, for as long as the log keeps answers.
create function "goethe".has_program_left(program text) returns boolean language sql stable as $$
  select exists (select from "goethe".calls where call = 'left ' || program)
$$;

-- Finds a worker by its { id }, or by its { instance } and { program }. Answers { id, instance, definition, team,
-- lastNumber, hasProgramLeft }.
create function "goethe".find_remote_worker(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  w "goethe".remote_workers;
begin
  if jsonb_exists(request, 'instance') then
    select * into w from "goethe".remote_workers where instance = request->>'instance' and not has_left;
  else
    select * into w from "goethe".remote_workers where id = (request->>'id')::uuid;
  end if;
  return jsonb_build_object('id', w.id, 'instance', w.instance, 'definition', w.definition,
    'team', w.team, 'lastNumber', w.last_number, 'hasProgramLeft', "goethe".has_program_left(request->>'program'));
end $$;

create function "goethe".lock_program(program text) returns void language sql as $$
  select pg_advisory_xact_lock('"goethe".remote_workers'::regclass::oid::int, hashtext(program))
$$;

-- Adds a worker that has joined its consumer, unless another server was faster. With { reusesName }, a program that has
-- left is back. Answers as `find_remote_worker` does.
create function "goethe".add_remote_worker(request jsonb) returns jsonb language plpgsql as $$
begin
  perform "goethe".lock_program(request->>'program');
  if jsonb_exists(request, 'reusesName') then delete from "goethe".calls where call = 'left ' || (request->>'program'); end if;
  insert into "goethe".remote_workers (id, instance, program, definition, team)
    values ((request->>'id')::uuid, request->>'instance', request->>'program', request->>'definition',
      (request->>'team')::bigint)
    on conflict do nothing;
  return "goethe".find_remote_worker(request);
end $$;

-- Notes that the { program } leaves, and answers the ids of its workers.
create function "goethe".dismiss_program(request jsonb) returns jsonb language plpgsql as $$
begin
  perform "goethe".lock_program(request->>'program');
  insert into "goethe".calls values ('left ' || (request->>'program'), 'true') on conflict do nothing;
  return to_jsonb(array(select id from "goethe".remote_workers where program = request->>'program' and not has_left));
end $$;

-- Forgets lost deliveries, and workers without a lease, that nobody has asked about for `kept`. It waits for no lock.
create function "goethe".tidy_remote_workers(kept interval) returns void language plpgsql as $$
declare
  w "goethe".remote_workers;
begin
  for w in select * from "goethe".remote_workers own
    where used_at < now() - kept
      or exists (select from "goethe".remote_deliveries where worker = own.id and lost_at < now() - kept)
    for update skip locked
  loop
    if w.used_at < now() - kept and not exists (
      select from "goethe".cursors c, "goethe".remote_deliveries r, "goethe".leased_row(c.number, r)
      where c.team = w.team and r.worker = w.id)
    then
      delete from "goethe".remote_deliveries where worker = w.id;
      delete from "goethe".remote_workers where id = w.id;
    else
      with forgotten as (
        delete from "goethe".remote_deliveries where worker = w.id and lost_at < now() - kept returning number)
      update "goethe".remote_workers set forgotten_to = greatest(forgotten_to, (select max(number) from forgotten))
        where id = w.id;
    end if;
  end loop;
end $$;

-- Every request of a remote worker becomes a step, which translates its numbers and calls `consume`. A step is safe to
-- repeat: a number whose row is gone was settled, and a step that has leased events gets the same ones again.
--
-- A step locks the cursor first, and then the worker.

-- What a server needs to turn a failed delivery into a retry or a dead letter.
create function "goethe".describe_held(r "goethe".remote_deliveries, d "goethe".deliveries) returns jsonb
language sql stable as $$
  select jsonb_build_object('worker', r.worker, 'number', r.number, 'token', r.lease, 'attempt', r.attempt,
    'isBegun', r.is_begun, 'id', d.id::text, 'topic', d.topic, 'sequence', d.sequence, 'isReplay', d.is_replay)
$$;

-- The deliveries of the { worker } whose leases last: all, or those with these { numbers }.
create function "goethe".held_deliveries(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".cursor_of(request);
  w "goethe".remote_workers := (select own from "goethe".remote_workers own where id = (request->>'worker')::uuid);
begin
  return to_jsonb(array(
    select "goethe".describe_held(r, d) from "goethe".open_rows(w) r, "goethe".leased_row(c.number, r) d
    where coalesce(request->'numbers' @> to_jsonb(r.number), true)
    order by r.number));
end $$;

-- The deliveries of all remote workers of a consumer that have timed out, each with { overdueMs }. `consume` would
-- deliver them again at once, because it knows no retry delays. The token of such a lease is 'worker/step'.
create function "goethe".overdue_deliveries(c "goethe".cursors, request jsonb) returns jsonb[] language plpgsql stable as $$
declare
  now bigint := "goethe".time_of(c, request);
begin
  return array(
    select "goethe".describe_held(r, d) || jsonb_build_object('overdueMs', (now - d.due_at) / 1000000)
    from "goethe".deliveries d, lateral (select r from "goethe".remote_workers w, "goethe".open_rows(w) r
      where w.id = substring(d.lease from '^(.{36})/')::uuid and w.team = c.team
        and r.id = d.id and r.lease = d.lease offset 0) own
    where d.cursor = c.number and d.lease is not null and d.due_at <= now
    order by d.due_at limit (request->>'stepsMax')::int);
end $$;

-- Decides what a step does with each open delivery of a worker. Returns the settlements for `consume`, each with its
-- { number }, and with { isLost } if the program has not asked for it.
--
-- { actions } has the program's own by their numbers. The program has begun the deliveries up to { begunTo } and
-- those of a 'check', and has never got those after `received`.
create function "goethe".remote_settlements(c "goethe".cursors, w "goethe".remote_workers, request jsonb, received bigint)
returns jsonb language plpgsql stable as $$
declare
  actions jsonb := request->'actions';
  begun_to bigint := request->>'begunTo';
  extension jsonb := jsonb_build_object('action', 'extend', 'delay_ms', request->'timeoutMs');
  now bigint := "goethe".time_of(c, request);
begin
  return to_jsonb(array(
    select jsonb_build_object('number', r.number, 'id', r.id::text, 'lease', r.lease,
      'attempts', r.attempt - (own.action->>'action' = 'return')::int) || own.action
    from "goethe".open_rows(w) r, lateral (select case
      when actions->(r.number::text)->>'action' <> 'check' then actions->(r.number::text)
      when r.number > received then '{"action": "return", "isLost": true}'
      when not r.is_begun and (r.number <= begun_to or jsonb_exists(actions, r.number::text)) then extension end as action) own
    where own.action is not null
      -- A restart of the database may have extended a lease since it was overdue.
      and (not jsonb_exists(request, 'timesOut') or exists (select from "goethe".leased_row(c.number, r) where due_at <= now))
    order by r.number));
end $$;

-- Notes the settlements that `consume` has not refused, and returns their numbers. Notes as lost the leases that have
-- ended in any other way.
create function "goethe".note_remote_ends(c "goethe".cursors, w "goethe".remote_workers, settlements jsonb, refused jsonb)
returns bigint[] language plpgsql as $$
declare
  s jsonb;
  index int := -1;
  applied bigint[] := '{}';
begin
  for s in select jsonb_array_elements(settlements) loop
    index := index + 1;
    continue when jsonb_exists(refused, index::text) or not jsonb_exists(s, 'number');
    applied := applied || (s->>'number')::bigint;
    continue when jsonb_exists(s, 'isLost');
    if s->>'action' = 'extend' then
      update "goethe".remote_deliveries set is_begun = true
        where worker = w.id and number = (s->>'number')::bigint and not is_begun;
    else
      delete from "goethe".remote_deliveries where worker = w.id and number = (s->>'number')::bigint;
    end if;
  end loop;
  update "goethe".remote_deliveries r set lost_at = now()
    where r.worker = w.id and r.number >= w.open_from and r.lost_at is null
      and not exists (select from "goethe".leased_row(c.number, r));
  return applied;
end $$;

-- Numbers the new leases of a step, and returns the worker's last number. An event that was leased only to become a dead
-- letter gets none, because a program counts on numbers without gaps. A prefetched event may wait for { aheadMs }.
create function "goethe".number_leases(c "goethe".cursors, w "goethe".remote_workers, request jsonb) returns bigint
language plpgsql as $$
declare
  ahead_until bigint := "goethe".later("goethe".time_of(c, request), (request->>'aheadMs')::numeric);
  d "goethe".deliveries;
begin
  for d in select * from "goethe".deliveries
    where cursor = c.number and lease is not null and lease || '' = request->>'lease' order by rank, id
  loop
    if not d.is_begun then
      continue when d.attempts >= (request->>'maxAttempts')::numeric;
      if jsonb_exists(request, 'query') then
        continue when not "goethe".matches(request->'query', (select e from "goethe".stored_events e where e.id = d.id));
      end if;
      if d.due_at < ahead_until then
        update "goethe".deliveries set due_at = ahead_until where cursor = c.number and id = d.id;
      end if;
    end if;
    w.last_number := w.last_number + 1;
    insert into "goethe".remote_deliveries
      values (w.id, w.last_number, d.id, d.lease, d.attempts + (not d.is_begun)::int, d.is_begun);
  end loop;
  return w.last_number;
end $$;

-- Calls `consume` for a worker, with as many of the { wanted } and { ahead } events as fit into `room`. Without
-- { wanted }, another request of the program may be waiting for events, so the worker's claim under a limit stays.
create function "goethe".consume_remotely(c "goethe".cursors, w "goethe".remote_workers, request jsonb, room int)
returns jsonb language plpgsql as $$
declare
  asked int := least(coalesce((request->>'wanted')::int, 0), room);
  claim "goethe".limit_workers;
  answer jsonb;
begin
  if jsonb_exists(request, 'limit') and not jsonb_exists(request, 'wanted') then
    select * into claim from "goethe".limit_workers where name = request->'limit'->>'name' and instance = w.instance;
  end if;
  if w.has_left then request := request || '{"leaves": true}'; end if;
  answer := "goethe".consume(request || jsonb_build_object('team', w.team,
    'wanted', asked, 'ahead', least(coalesce((request->>'ahead')::int, 0), room - asked),
    'call', 1 + coalesce((select last_call from "goethe".instances where cursor = c.number and instance = w.instance), 0)));
  if claim.wanted > 0 then
    update "goethe".limit_workers set wanted = claim.wanted, offer_until = claim.offer_until
      where name = claim.name and instance = claim.instance;
  end if;
  return answer;
end $$;

-- One step of the { worker }. The request has those of the functions above, and { maxInFlight, burials }. A { claim } of
-- { turn, received, returns } makes the caller the { holder }. An earlier holder can only settle deliveries. The
-- time of the cursor is at least { earliest }.
--
-- Answers { fenced }, or { overdue } if the caller must end those first. Otherwise it answers as `consume` does, and with
-- the facts of `describe_open` and { time, isHolder, lastNumber, hadRoom, applied, expired }.
create function "goethe".remote_step(request jsonb) returns jsonb language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  c "goethe".cursors := "goethe".lock_cursor(request, false);
  claim jsonb := request->'claim';
  w "goethe".remote_workers;
  overdue jsonb[];
  received bigint;
  is_holder boolean;
  settlements jsonb;
  room int;
  freed int;
  repeated bigint[];
  applied bigint[];
  remaining record;
  answer jsonb := '{}';
begin
  select * into w from "goethe".remote_workers where id = (request->>'worker')::uuid for no key update;
  if not found then return '{"fenced": "forgotten"}'; end if;
  if c.team is distinct from w.team then
    -- The program hears of this when it asks for events. Its next request then begins a new worker.
    if (request->>'wanted')::int > 0 or jsonb_exists(request, 'leaves') then
      update "goethe".remote_workers set has_left = true where id = w.id;
    end if;
    return jsonb_build_object('fenced', case when c.number is null then 'deleted' else 'taken' end);
  end if;
  request := "goethe".with_newest_time(request, c.given_time);
  if (request->>'earliest')::bigint > "goethe".time_of(c, request) then
    c.clock_at := request->>'earliest';
    perform "goethe".save_cursor(c);
  end if;
  if c.server_start <> pg_postmaster_start_time() then
    c := "goethe".outlast_restart(c, request);
    perform "goethe".save_cursor(c);
  end if;
  if not jsonb_exists(request, 'timesOut') then
    overdue := "goethe".overdue_deliveries(c, request);
    if overdue <> '{}' then return jsonb_build_object('overdue', overdue); end if;
  end if;

  if jsonb_exists(claim, 'returns') then w.has_left := false; end if;
  if claim is not null and w.holder is distinct from request->>'holder'
    and coalesce((claim->>'turn')::numeric > w.turn, true) then
    w.holder := request->>'holder';
    w.turn := coalesce((claim->>'turn')::numeric, w.turn);
    received := claim->>'received';
  end if;
  is_holder := not w.has_left and coalesce(w.holder = request->>'holder', true);
  if jsonb_exists(request, 'leaves') then
    if not is_holder then return '{"fenced": "forgotten"}'; end if;
    w.has_left := true;
    received := request->>'leaves';
  end if;

  settlements := "goethe".remote_settlements(c, w, request, received);
  freed := (select count(*) from jsonb_array_elements(settlements) s where s->>'action' <> 'extend');
  select (request->>'maxInFlight')::int - count(*), array_agg(id order by number) filter (where lease = request->>'lease')
    into room, repeated from "goethe".open_rows(w);
  if room <= 0 and freed > 0 then
    -- A request may wait for this room on another server.
    update "goethe".cursors set wakes = wakes + 1 where number = c.number;
  end if;
  if not is_holder or repeated is not null then request := request - 'wanted' - 'ahead'; end if;
  settlements := settlements || (request->'burials');
  if jsonb_exists(request, 'timesOut') then
    answer := "goethe".time_out(c, settlements, request);
  elsif is_holder or settlements <> '[]' then
    answer := "goethe".consume_remotely(c, w, request || jsonb_build_object('settlements', settlements), room + freed);
  end if;
  applied := "goethe".note_remote_ends(c, w, settlements, answer->'refused');
  if repeated is not null then answer := answer || "goethe".describe_leases(c, repeated) || '{"hasMore": true}';
  elsif answer->'leases' <> '[]' then w.last_number := "goethe".number_leases(c, w, request);
  end if;
  remaining := "goethe".describe_open(c, w, request);
  update "goethe".remote_workers set holder = w.holder, turn = w.turn, has_left = w.has_left,
      last_number = w.last_number, open_from = remaining.lowest, used_at = now()
    where id = w.id;
  return answer || remaining.facts || jsonb_build_object('time', "goethe".time_of(c, request)::text, 'isHolder', is_holder,
    'lastNumber', w.last_number, 'hadRoom', room + freed > 0, 'applied', applied,
    'expired', "goethe".expired_numbers(w, request, applied));
end $$;

-- The `lowest` open delivery of a worker. `facts` has the numbers of all as { held }, those of the new { lease } as
-- { numbers } by their ids, and { timeoutInMs }.
create function "goethe".describe_open(c "goethe".cursors, w "goethe".remote_workers, request jsonb,
  out lowest bigint, out facts jsonb) language plpgsql stable as $$
begin
  select coalesce(min(r.number), w.last_number + 1), jsonb_build_object(
      'held', coalesce(array_agg(r.number), '{}'),
      'numbers', coalesce(jsonb_object_agg(r.id, r.number) filter (where r.lease = request->>'lease'), '{}'),
      'timeoutInMs', ceil((min(d.due_at) - "goethe".time_of(c, request)) / 1e6))
    into lowest, facts from "goethe".open_rows(w) r left join "goethe".leased_row(c.number, r) d on true;
end $$;

-- The numbers of the { actions } whose deliveries are lost, forgotten, or have never existed. A program that returns
-- also hears of its other losses.
create function "goethe".expired_numbers(w "goethe".remote_workers, request jsonb, applied bigint[]) returns numeric[]
language plpgsql stable as $$
begin
  return array(
    select named::numeric from jsonb_object_keys(request->'actions') named
    where case when named::numeric > w.last_number then true else coalesce(
      (select lost_at is not null from "goethe".remote_deliveries where worker = w.id and number = named::bigint),
      named::bigint <= w.forgotten_to and named::bigint <> all (applied)) end
    union all
    select number from "goethe".remote_deliveries
    where jsonb_exists(request->'claim', 'returns') and worker = w.id and lost_at is not null);
end $$;

-- Stores the timeouts of a worker. It does not call `consume`, which would take them for a sign that the worker lives.
create function "goethe".time_out(c "goethe".cursors, settlements jsonb, request jsonb) returns jsonb language plpgsql as $$
declare
  now bigint := "goethe".now(request);
  s "goethe".settlement;
  has_letters boolean := false;
begin
  c.clock_at := "goethe".time_at(c, now);
  c.clock_offset := c.clock_at - now;
  c.given_time := "goethe".given_time(request);
  for s in select * from jsonb_populate_recordset(null::"goethe".settlement, settlements) loop
    continue when "goethe".settle(c, s) is not null or s.action <> 'bury';
    perform "goethe".lock_log();
    perform "goethe".store_letter(c, s.id, s.letter, now);
    has_letters := true;
  end loop;
  if has_letters then
    perform "goethe".mark();
    c := "goethe".pass_over(c, null);
  end if;
  c.wakes := c.wakes + 1;
  c.updated_at := now;
  perform "goethe".save_cursor(c), "goethe".note_change();
  return '{"hasChanged": true}';
end $$;

-- Deletes the rows that each call leaves behind. Any process does that about once a minute.

create function "goethe".is_untidy() returns boolean language plpgsql stable as $$
begin
  return (select tidied_at not between now() - interval '1 minute' and now() + interval '1 minute' from "goethe".log);
end $$;

-- Keeps the answers of the last { answerMs }, the last mark and the last change.
create function "goethe".tidy(request jsonb) returns jsonb language plpgsql set jit = off as $$
declare
  mark bigint := "goethe".last_mark();
  change bigint := "goethe".last_change();
begin
  perform "goethe".mark_left_events(request);
  perform from "goethe".log for update skip locked;
  if not found or not "goethe".is_untidy() then return null; end if;
  update "goethe".log set tidied_at = now();
  delete from "goethe".calls where at < now() - (request->>'answerMs')::int * interval '1 millisecond';
  delete from "goethe".marks where id < mark;
  delete from "goethe".marks where id = mark and number < (select max(number) from "goethe".marks where id = mark);
  delete from "goethe".changes where number < change;
  perform "goethe".tidy_remote_workers((request->>'answerMs')::int * interval '1 millisecond');
  perform "goethe".tidy_limits("goethe".now(request));
  return null;
end $$;

-- The views for SQL and BI tools. Unlike the tables, they keep their columns in later versions.

-- Null unless PostgreSQL accepts the bytes as jsonb.
create function "goethe".json_of(bytes bytea) returns jsonb language plpgsql immutable strict as $$
begin
  return ltrim(convert_from(bytes, 'UTF8'), chr(65279))::jsonb;
exception when data_exception or statement_too_complex then
  return null;
end $$;

-- The lowest id at or after a time. `id >= id_at(…)` uses an index, and `time >= …` does not.
create function "goethe".id_at(at timestamptz) returns bigint language sql immutable strict as $$
  select (extract(epoch from at at time zone 'UTC') * 1e9)::bigint
$$;

create view "goethe".events as
  select id,
    to_timestamp(id / 1000000000) + (id % 1000000000 / 1000) * interval '1 microsecond' as time,
    topic,
    sequence,
    type,
    array(select tag from unnest(tags) tag where tag >= ' ') as tags,
    "goethe".json_of(convert_to(metadata, 'UTF8')) as metadata,
    "goethe".json_of(payload) as data,
    payload
  from "goethe".stored_events
  where id <= (select max(id) from "goethe".marks);

-- Join this with `events` to find the events of a tag by an index.
create view "goethe".event_tags as
  select tag, id from "goethe".tags where tag >= ' ' and id <= (select max(id) from "goethe".marks);
