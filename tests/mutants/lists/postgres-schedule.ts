/** Bugs in the scheduled events and the reports of projections of the log in PostgreSQL. */
import type { Mutant } from '../mutant.js'

const promise = 'Scheduled events come once'
const conformance = ['packages/postgres/src/conformance.int.test.ts']
const tests = ['packages/postgres/src/schedule/schedule.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'PostgreSQL appends a scheduled event before its time',
    promise,
    file: 'packages/postgres/sql/schedule/scheduled.sql',
    before: '/ 1000000 + given.delay_ms)',
    after: '/ 1000000 + given.delay_ms - 1)',
    tests: conformance,
    title: 'appends the event once when it is due',
  },
  {
    name: 'due events in PostgreSQL overtake a recurring one without a plan',
    promise,
    file: 'packages/postgres/sql/schedule/due.sql',
    before: 'exit when w.recurrence is not null and plan is null',
    after: 'continue when w.recurrence is not null and plan is null',
    tests,
    title: 'in its place among other events',
  },
  {
    name: 'a condition in PostgreSQL misses the due events of its own step',
    promise,
    file: 'packages/postgres/sql/schedule/due.sql',
    before: 'if w.search is not null or w.topic <> (run[1]).topic then',
    after: 'if w.topic <> (run[1]).topic then',
    tests: conformance,
    title: 'a condition sees an event that is due just before',
  },
  {
    name: 'PostgreSQL stores the message of a projection about a redacted event',
    promise: 'Erasure is finished',
    file: 'packages/postgres/sql/reports/projections.sql',
    before: "if goethe.is_gone(given.error->'event') then",
    after: 'if false then',
    tests: conformance,
    title: 'lose the message of an error',
  },
]
