/** Bugs in the SQL of appends and reads. */
import type { Mutant } from '../mutant.js'

const failures = 'packages/postgres/src/append/failures.int.test.ts'
const processes = 'packages/postgres/src/read/processes.int.test.ts'
const conformance = 'packages/postgres/src/conformance.int.test.ts'

export const mutants: Mutant[] = [
  {
    name: 'a condition in PostgreSQL misses the events that came before the lock',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/append/append.sql',
    before: 'if outcome is null and last_id > known_id then',
    after: 'if outcome is null and last_id < known_id then',
    tests: [processes],
    title: 'waited for the lock',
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
    before: 'r.through := least(r.through, mark);',
    after: 'r.through := least(r.through, goethe.last_id());',
    tests: [failures],
    title: 'without a mark',
  },
  {
    name: 'an id in PostgreSQL follows a clock that goes back',
    promise: 'One order',
    file: 'packages/postgres/sql/append/append.sql',
    before: 'greatest(last_id + 1, coalesce(p.time, now))',
    after: 'coalesce(p.time, now)',
    tests: [conformance],
    title: 'ids go on where the clock goes back',
  },
  {
    name: 'a restart of PostgreSQL continues the span of history',
    promise: 'Histories do not mix',
    file: 'packages/postgres/sql/read/history.sql',
    before: 'extract(epoch from pg_postmaster_start_time()), current_database()',
    after: 'current_database()',
    tests: [failures],
    title: 'through a crash',
  },
]
