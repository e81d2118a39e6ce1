/** Bugs in the SQL of appends and reads. */
import type { Mutant } from '../mutant.js'

const failures = 'packages/postgres/src/append/failures.int.test.ts'
const shortWays = 'packages/postgres/src/append/short-ways.int.test.ts'
const conformance = 'packages/postgres/src/conformance.int.test.ts'

export const mutants: Mutant[] = [
  {
    name: 'a condition in PostgreSQL misses the events that came before the lock',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/append/conditions.sql',
    before: 'if outcome is null and last_id > known_id then',
    after: 'if outcome is null and last_id < known_id then',
    tests: [shortWays],
    title: 'waited for the lock in the loop',
  },
  {
    name: 'the short way of an append checks its condition only before the lock',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/append/short-ways.sql',
    before: 'waited for the lock.\n    or (p.unless is not null and goethe.may_conflict(p))',
    after: 'waited for the lock.',
    tests: [shortWays],
    title: 'waited for the lock in the short way',
  },
  {
    name: 'a condition in a batch misses the tag of an earlier append of that batch',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/append/short-ways.sql',
    before: 'order by other.ordinality desc',
    after: 'order by other.ordinality',
    tests: [shortWays],
    title: 'the same rows',
  },
  {
    name: 'the short way of an append overtakes the pending events',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/append/short-ways.sql',
    before: 'and not exists (select from goethe.first_pending())',
    after: '',
    tests: [shortWays],
    title: 'pending',
  },
  {
    name: 'the short way of an append follows a clock that goes back',
    promise: 'One order',
    file: 'packages/postgres/sql/append/short-ways.sql',
    before: 'greatest(log_end.id + 1, goethe.now(request))',
    after: 'goethe.now(request)',
    tests: [conformance],
    title: 'ids go on where the clock goes back',
  },
  {
    name: 'PostgreSQL runs a repeated call again',
    promise: 'Retries are safe',
    file: 'packages/postgres/sql/append/append.sql',
    before: 'if found then return outcome; end if;',
    after: 'if found then delete from goethe.calls c where c.call = this_call; end if;',
    tests: [failures],
    title: 'whose answer is lost',
  },
  {
    name: 'an error between the two commits of an append counts as a refusal',
    promise: 'Unknown outcomes have their own codes',
    file: 'packages/postgres/sql/append/append.sql',
    before: "sqlerrm using errcode = 'GT003'",
    after: 'sqlerrm using errcode = sqlstate',
    tests: [failures],
    title: 'between the two commits',
  },
  {
    name: 'a read in PostgreSQL goes beyond the last mark',
    promise: 'Readers see stored events only',
    file: 'packages/postgres/sql/read/read.sql',
    before: 'asked.through := least(asked.through, mark);',
    after: 'asked.through := least(asked.through, goethe.last_id());',
    tests: [failures],
    title: 'without a mark',
  },
  {
    name: 'an id in PostgreSQL follows a clock that goes back',
    promise: 'One order',
    file: 'packages/postgres/sql/append/append.sql',
    before: 'greatest(last_id + 1, coalesce(p.time, now))',
    after: 'coalesce(p.time, now)',
    tests: [shortWays],
    title: 'the clock is behind',
  },
  {
    name: 'a restart of PostgreSQL continues the span of history',
    promise: 'Histories do not mix',
    file: 'packages/postgres/sql/read/history.sql',
    before: 'extract(epoch from pg_postmaster_start_time()),\n    current_database()',
    after: 'current_database()',
    tests: [failures],
    title: 'through a crash',
  },
]
