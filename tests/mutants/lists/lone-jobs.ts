/** Bugs that let a crashing job take others into the dead letters. */
import type { Mutant } from '../mutant.js'

const alone = { promise: 'A crashing job fails alone', title: 'jobs that run alone' }
const inDirectory = {
  ...alone,
  file: 'packages/core/src/level/plugins/consumer/delivery/lone-jobs.ts',
  tests: ['packages/core/conformance/memory-level.int.test.ts'],
}
const inPostgres = {
  ...alone,
  file: 'packages/postgres/sql/consumer/lone-jobs.sql',
  tests: ['packages/postgres/src/conformance.int.test.ts'],
}

export const mutants: Mutant[] = [
  {
    name: 'a directory starts a job beside one that must run alone',
    ...inDirectory,
    before: 'instance.hasLoneJob || ',
    after: '',
  },
  {
    name: 'PostgreSQL gives a busy worker a job that must run alone',
    ...inPostgres,
    before: 'if found and (goethe.alone_left_ms',
    after: 'if false and (goethe.alone_left_ms',
  },
]
