/** Bugs in the limits, pauses, postponements and signals of the log in PostgreSQL. */
import type { Mutant } from '../mutant.js'

const conformance = ['packages/postgres/src/conformance.int.test.ts']
const processes = ['packages/postgres/src/consumer/processes.int.test.ts']
const limits = {
  promise: 'Limits apply',
  file: 'packages/postgres/sql/consumer/job-limits.sql',
  tests: ['packages/postgres/src/consumer/job-limits.int.test.ts'],
}
const move = {
  file: 'packages/postgres/src/backup/import-cursors.ts',
  tests: ['packages/postgres/src/backup/move.int.test.ts'],
  title: 'keeps a pause and a postponement',
}

export const mutants: Mutant[] = [
  {
    name: 'two consumers in PostgreSQL count the places of a limit at the same time',
    ...limits,
    before: 'order by name desc\n    limit 1\n    for no key update;',
    after: 'order by name desc limit 1;',
    title: 'wait for the call of another consumer',
  },
  {
    name: 'a dead process keeps its places in PostgreSQL',
    ...limits,
    before: 'goethe.time_at(c, now) + 1 from',
    after: '0 from',
    title: 'gets the slot of a dead process back',
  },
  {
    name: 'the first consumer after an outage of PostgreSQL takes the slots of the others',
    ...limits,
    file: 'packages/postgres/sql/consumer/consume.sql',
    before: 'perform goethe.outlast_restart_of_limit(l, c, request);',
    after: 'null;',
    title: 'has been cut off too',
  },
  {
    name: 'a lease in PostgreSQL comes back after another job has got its slot',
    ...limits,
    file: 'packages/postgres/sql/consumer/consume.sql',
    before: 'perform goethe.take_lapsed_slots(l, c, now);',
    after: 'null;',
    title: 'refuses its extension',
  },
  {
    name: 'a free place in PostgreSQL waits for a dead process',
    ...limits,
    before: ' and coalesce(w.offer_until > limit_now, true)',
    after: '',
    title: 'only for a short time',
  },
  {
    name: 'a repeated call in PostgreSQL gets a place that has gone to another consumer',
    ...limits,
    file: 'packages/postgres/sql/consumer/lease.sql',
    before: 'and (limit_name is null or due_at > c.clock_at)',
    after: '',
    title: 'does not give a repeated call',
  },
  {
    name: 'upkeep in PostgreSQL resets a rate that has no worker',
    ...limits,
    before: 'where l.kept_until <= goethe.limit_time(l, now)\n      and',
    after: 'where',
    title: 'leaves no rows',
  },
  {
    name: 'a limit in PostgreSQL ignores priorities',
    ...limits,
    before: '< (-own.priority, own_turn, own.cursor)',
    after: '< (-w.priority, own_turn, own.cursor)',
    tests: conformance,
    title: 'the highest priority gets each free place',
  },
  {
    name: 'a paused worker in PostgreSQL starts the events that it has leased ahead',
    promise: 'A pause lasts',
    file: 'packages/postgres/src/consumer/worker-calls.ts',
    before: 'this.isPaused = answer.isPaused',
    after: 'this.isPaused = false',
    tests: processes,
    title: 'when another process pauses it',
  },
  {
    name: 'an import into PostgreSQL ends the delay of a postponed event',
    promise: 'A postponed event waits, and keeps its attempt',
    ...move,
    before: 'Math.max(last, postponed?.ranges.at(-1)?.to ?? 0)',
    after: 'Math.min(last, postponed?.ranges.at(-1)?.to ?? last)',
  },
  {
    name: 'a worker in PostgreSQL takes an unanswered extension for a renewal',
    promise: 'A lost job is told to stop',
    file: 'packages/postgres/src/consumer/delivery.ts',
    before: 'const askedAt = (this.#askedAt = this.#owner.now())',
    after: 'const askedAt = (this.#askedAt = this.#owner.now()); this.#renew(askedAt)',
    tests: processes,
    title: 'no extension reaches the database',
  },
]
