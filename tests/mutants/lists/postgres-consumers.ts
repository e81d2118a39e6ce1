/** Bugs in the cursors and consumers of the log in PostgreSQL. */
import type { Mutant } from '../mutant.js'

const file = 'packages/postgres/sql/consumer/consume.sql'
const tests = ['packages/postgres/src/consumer/processes.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: "a consumer from 'end' in PostgreSQL misses an append during its start",
    promise: 'No gap, no duplicate',
    file: 'packages/postgres/src/consumer/join.ts',
    before: 'from: end ?? (await',
    after: 'from: (await',
    tests: ['packages/postgres/src/consumer/join.int.test.ts'],
  },
  {
    name: 'an event in PostgreSQL waits for only one of its lanes',
    promise: 'Ordered consumers keep the order',
    file: 'packages/postgres/sql/consumer/lanes.sql',
    before: 'd.blockers := d.blockers + found::int;',
    after: 'd.blockers := greatest(d.blockers, found::int);',
    tests: ['packages/postgres/src/conformance.int.test.ts'],
    title: 'an event with two of the tags waits for both',
  },
  {
    name: 'a consumer in PostgreSQL takes a repeated call for a new one',
    promise: 'Streams continue',
    file,
    before: 'if this_call = own.last_call then',
    after: 'if false then',
    tests,
    title: 'after lost answers',
  },
  {
    name: 'a lease ahead in PostgreSQL uses up an attempt',
    promise: 'Exactly once in a database',
    file: 'packages/postgres/sql/consumer/transitions.sql',
    before: '(n <= wanted)::int, n <= wanted,',
    after: '1, true,',
    tests,
    title: 'had leased ahead',
  },
  {
    name: 'a dead letter in PostgreSQL keeps the metadata of a redacted event',
    promise: 'Erasure is finished',
    file: 'packages/postgres/sql/consumer/settle.sql',
    before: "return 'redacted';",
    after: 'null;',
    tests,
    title: 'has redacted',
  },
  {
    name: 'an heir in PostgreSQL starts its added topics at the end of its wait',
    promise: 'No gap, no duplicate',
    file: 'packages/postgres/sql/consumer/inheritance.sql',
    before: "set kept_end = least((request->'from'->>'id')::bigint - 1, goethe.last_mark())",
    after: 'set kept_end = null',
    tests: ['packages/postgres/src/conformance.int.test.ts'],
    title: 'loses no event of a topic that it adds',
  },
  {
    name: 'a silent worker in PostgreSQL goes on beside its heir',
    promise: 'No gap, no duplicate',
    file: 'packages/postgres/sql/consumer/inheritance.sql',
    before: 'if source.team is not null then',
    after: 'if false then',
    tests,
    title: 'fences a silent worker',
  },
]
