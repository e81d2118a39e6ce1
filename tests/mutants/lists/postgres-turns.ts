/** Bugs in the turns of jobs and in `limitEach`, in the log in PostgreSQL. */
import type { Mutant } from '../mutant.js'

const sql = 'packages/postgres/sql'
const source = 'packages/postgres/src'
const turns = {
  promise: 'No job starves',
  file: `${sql}/consumer/lease.sql`,
  tests: [`${source}/consumer/turns.int.test.ts`],
}
const lanes = { ...turns, promise: 'Ordered consumers keep the order' }
const keys = {
  promise: 'Limits apply',
  file: `${sql}/consumer/key-room.sql`,
  tests: [`${source}/consumer/limit-each.int.test.ts`],
}
const remote = [`${source}/remote/remote-workers.int.test.ts`]

export const mutants: Mutant[] = [
  {
    name: 'a due retry in PostgreSQL always goes first',
    ...turns,
    before: 'if has_retries and not (was_retry and has_new_jobs) then',
    after: 'if has_retries then',
    title: 'alternate across two processes',
  },
  {
    name: 'retries in PostgreSQL keep a worker from reading past a long lane',
    ...turns,
    before: "case when c.orders = '{}' then least(lacking, steps_max) else steps_max end",
    after: 'least(lacking, steps_max)',
    title: 'behind a long lane',
  },
  {
    name: 'a last attempt in PostgreSQL comes again after its lease has lapsed',
    ...turns,
    file: `${source}/consumer/delivery.ts`,
    before: 'else this.#endAttempt(error, 0, error.message)',
    after: `else this.lose(error), this.#owner.send({ lease: this.#lease, action: 'return', attempts: 0, delayMs: 0 })`,
    title: 'end with a dead letter',
  },
  {
    name: 'a replay in PostgreSQL passes a running job of its lane',
    ...lanes,
    file: `${sql}/consumer/lanes.sql`,
    before: 'first := goethe.keep_first(first);',
    after: 'null;',
    title: 'let replays pass a running job',
  },
  {
    name: 'a replay in PostgreSQL waits for the retry of a later job',
    ...lanes,
    file: `${sql}/consumer/transitions.sql`,
    before: 'perform goethe.step_back(d);',
    after: 'null;',
    title: 'let replays pass a running job',
  },
  {
    name: 'a short rate in PostgreSQL erases the starts of a long one',
    promise: 'Limits apply',
    file: `${sql}/consumer/job-limits.sql`,
    before: 'name = l.name and kept_until <= l.clock_at',
    after: 'name = l.name and at <= l.clock_at - goethe.later(0, window_ms)',
    tests: [`${source}/consumer/job-limits.int.test.ts`],
    title: 'keeps the starts of a long rate',
  },
  {
    name: 'an HTTP worker on PostgreSQL counts as gone during a long job',
    promise: 'No gap, no duplicate',
    file: `${sql}/remote/remote-steps.sql`,
    before: 'if w.instance <> w.id::text then',
    after: 'if false then',
    tests: remote,
  },
  {
    name: 'a server on PostgreSQL fails on an option of a later release',
    promise: 'Streams continue',
    file: `${source}/remote/stored-definition.ts`,
    before: '.filter(([name]) => consumerOptionNames.includes(name))',
    after: '',
    tests: remote,
  },
  {
    name: 'a tenant in PostgreSQL runs one job too many',
    ...keys,
    before: 'then own.concurrency - (',
    after: 'then own.concurrency + 1 - (',
    title: 'holds for a worker without the option',
  },
  {
    name: 'a tenant in PostgreSQL starts one job more than its rate allows',
    ...keys,
    before: '- first.number + 1)',
    after: '- first.number)',
    title: 'keeps a long rate',
  },
  {
    name: 'a tenant in PostgreSQL keeps its turn',
    ...keys,
    file: `${sql}/consumer/key-round.sql`,
    promise: turns.promise,
    before: "k.turn := nextval('goethe.numbers');",
    after: 'null;',
    title: 'gives tenants their turns',
  },
  {
    name: 'a tenant in PostgreSQL counts as full while it has a free slot',
    ...keys,
    file: `${sql}/consumer/usual-round.sql`,
    promise: turns.promise,
    before: 'coalesce(free_slots = 0, false)',
    after: 'true',
    tests: [`${source}/consumer/limit-each-backlog.int.test.ts`],
    title: 'many tenants in turn',
  },
  {
    name: 'a tenant in PostgreSQL stays full after a lease has run out',
    ...keys,
    promise: turns.promise,
    file: `${sql}/consumer/transitions.sql`,
    before: 'perform goethe.free_keys(c.number, array[d.limit_key]);',
    after: '',
    title: 'the lease of a dead process',
  },
  {
    name: 'jobs that limitEach holds back keep places of a limit in PostgreSQL',
    ...keys,
    file: `${sql}/consumer/job-limits.sql`,
    before: 'goethe.count_by_keys(c, own_query, count_max, cursor_now)',
    after: 'count_max',
    title: 'leaves a lower priority',
  },
  {
    name: 'an erasure in PostgreSQL leaves the values of limitEach',
    ...keys,
    promise: 'Erasure is finished',
    file: `${sql}/removal/erasure.sql`,
    before: 'if not goethe.forget_gone_starts(erasure.topics, count_max) then',
    after: 'if false then',
    title: 'keeps no hash of a value',
  },
]
