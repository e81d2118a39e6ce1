import type { Mutant } from '../mutant.js'

const folder = 'packages/postgres/src/database'
const passing = [`${folder}/passing-errors.int.test.ts`]
const blocked = [`${folder}/blocked-calls.int.test.ts`]
const silent = [`${folder}/silent-connections.int.test.ts`]

export const mutants: Mutant[] = [
  {
    name: "a pooler's own error is final",
    promise: 'Streams continue',
    file: `${folder}/failures.ts`,
    before: "['XX001',",
    after: "['XX',",
    tests: passing,
    title: 'may pass:',
  },
  {
    name: 'a standby refuses the write of a process that has written before',
    promise: 'Retries are safe',
    file: `${folder}/retries.ts`,
    before: 'this.hasWritten && isReadOnly(error)',
    after: 'false',
    tests: passing,
    title: 'waits for a read-only server',
  },
  {
    name: "a standby's refusal makes the outcome unknown",
    promise: 'Unknown outcomes have their own codes',
    file: `${folder}/retries.ts`,
    before: ' && wasSent && refusal === undefined',
    after: ' && wasSent',
    tests: passing,
    title: 'waits for a read-only server',
  },
  {
    name: 'a statement whose connection has broken stays at the server',
    promise: 'Costs follow the work',
    file: `${folder}/activity.ts`,
    before: 'if (connection.mayBeRunning) this.#abandon(connection)',
    after: '',
    tests: blocked,
    title: 'ends its first statement',
  },
  {
    name: 'a statement that waits for a lock counts as silent',
    promise: 'Costs follow the work',
    file: `${folder}/activity.ts`,
    before: '!isRunning(watch)',
    after: 'true',
    tests: blocked,
    title: 'keeps its statement',
  },
  {
    name: 'a full pool waits for a silent connection until the deadline',
    promise: 'Streams continue',
    file: `${folder}/probe.ts`,
    before: 'asked = isFactory(pool)',
    after: 'asked = isFactory(pool) && Boolean(pool.idleCount)',
    tests: silent,
    title: 'a pool of one connection',
  },
  {
    name: 'a late call leaves its client in the queue of a pooler, and takes another',
    promise: 'Costs follow the work',
    file: `${folder}/activity.ts`,
    before: "outcome === 'failed' ||",
    after: '!Array.isArray(outcome) ||',
    tests: [`${folder}/busy-pooler.int.test.ts`],
    title: 'paused',
  },
]
