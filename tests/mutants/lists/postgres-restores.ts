/** Bugs in what the log in PostgreSQL does after a restore or a move. */
import type { Mutant } from '../mutant.js'

const tests = ['packages/postgres/src/restores.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a dump that returns into the same tables of PostgreSQL continues the history',
    promise: 'Histories do not mix',
    file: 'packages/postgres/sql/read/history.sql',
    before: "select goethe.incarnation() || ' ' || writer::text",
    after: 'select goethe.incarnation()',
    tests,
    title: 'older data in the same tables',
  },
  {
    name: 'the log in PostgreSQL takes appends without the index of its tags',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/schema/restores.sql',
    before: "return 'tags';",
    after: 'return null;',
    tests,
    title: 'without the rows of tags',
  },
  {
    name: 'scheduled events in PostgreSQL lose their order after a logical replication',
    promise: 'One order',
    file: 'packages/postgres/sql/read/history.sql',
    before: 'perform goethe.review_tables(), goethe.review_waiting();',
    after: 'perform goethe.review_tables();',
    tests,
    title: 'without its sequences',
  },
]
