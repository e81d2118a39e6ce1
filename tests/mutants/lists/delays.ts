/** Bugs in `retryNow`, in jobs of removed events, and in a worker with both an order and a limit for each value. */
import type { Mutant } from '../mutant.js'

const level = 'packages/core/src/level'
const postgres = 'packages/postgres'
const retries = 'A retry can start now'
const removals = 'A removed event blocks nothing'
const inMemory = (title: string): Pick<Mutant, 'tests' | 'title'> => ({
  tests: ['packages/core/conformance/memory-level.int.test.ts'],
  title: `stores view consumer: ${title}`,
})
const inPostgres = (title: string): Pick<Mutant, 'tests' | 'title'> => ({
  tests: [`${postgres}/src/conformance.int.test.ts`],
  title: `consumer: ${title}`,
})
const steps = [`${postgres}/src/consumer/retry-now.int.test.ts`]

export const mutants: Mutant[] = [
  {
    name: 'retryNow changes only the memory of a running group',
    promise: retries,
    file: `${level}/plugins/consumer/management/retry-now.ts`,
    before: 'return [count === 0 ? record! : changed.record]',
    after: 'return [record!]',
    ...inMemory('retryNow of one topic it works while no worker runs'),
  },
  {
    name: 'retryNow misses a job that waits in a lane',
    promise: retries,
    file: `${level}/plugins/consumer/waiting/waiting-jobs.ts`,
    before: 'this.#lanes?.forEachBlocked((job) => endDelay(job, isOver, nowMs))',
    after: 'void endDelay',
    ...inMemory('retryNow it ends the delay of a job that waits behind a replay'),
  },
  {
    name: 'retryNow also ends the delays of the earlier events of a span',
    promise: 'A postponed event waits, and keeps its attempt',
    file: `${level}/plugins/consumer/management/delay-lists.ts`,
    before: 'previous > after ? previous : after',
    after: 'after',
    ...inMemory('retryNow of several topics match and id'),
  },
  {
    name: 'retryNow stops at a long gap between two jobs',
    promise: retries,
    file: `${level}/plugins/consumer/management/delay-lists.ts`,
    before: 'if (skipped <= skippedEventsMax) return',
    after: 'return',
    ...inMemory('retryNow of one topic it finds jobs that are far apart'),
  },
  {
    name: 'retryNow in PostgreSQL ends after the first page',
    promise: retries,
    file: `${postgres}/src/consumer/retry-now.ts`,
    before: 'after = page.after ?? undefined',
    after: 'after = undefined',
    tests: steps,
    title: 'as many steps',
  },
  {
    name: 'retryNow in PostgreSQL wakes no worker',
    promise: retries,
    file: `${postgres}/sql/consumer/retry-now.sql`,
    before: 'c.wakes := c.wakes + 1;',
    after: '',
    tests: steps,
    title: 'another process',
  },
  {
    name: 'a job that fails after its trim keeps its lanes',
    promise: removals,
    file: `${level}/plugins/consumer/reading/removed-jobs.ts`,
    before: 'if (this.#throughIds.size > 0 && this.#isGone(task)) this.#planSweep()',
    after: '',
    ...inMemory('an order after a trim a running job'),
  },
  {
    name: 'a trim takes a running job out of its lanes',
    promise: 'Ordered consumers keep the order',
    file: `${level}/plugins/consumer/waiting/lanes.ts`,
    before: 'if (entry.isHeld) return',
    after: '',
    ...inMemory('an order after a trim a running job'),
  },
  {
    name: 'a redacted retry keeps the lanes of its lost tags',
    promise: removals,
    file: `${level}/plugins/removal/erasure/redact.ts`,
    before: 'if (keptTags.size > 0) context.untagJobs(redact, keptTags)',
    after: '',
    ...inMemory('an order after a redaction the events behind'),
  },
  {
    name: 'a trimmed retry in PostgreSQL keeps its lanes',
    promise: removals,
    file: `${postgres}/src/removal/shared-trims.ts`,
    before: 'if (starts.length > 0) await releaseTrimmedJobs(this.#context, starts)',
    after: 'void [starts, releaseTrimmedJobs, this.#context]',
    ...inPostgres('an order after a trim the events behind'),
  },
  {
    name: 'nobody follows a trim whose process has died',
    promise: removals,
    file: `${postgres}/src/upkeep.ts`,
    before: 'await releaseTrimmedJobs(this.#context)',
    after: 'void releaseTrimmedJobs',
    tests: steps,
    title: 'the process of a trim has died',
  },
  {
    name: 'a worker with limitEach does not name the keys of its order',
    promise: 'Ordered consumers keep the order',
    file: 'packages/client/src/consume/busy-deliveries.ts',
    before: 'return [...values, ...ordered]',
    after: 'return limitEach ? values : ordered',
    tests: ['packages/client/src/remote-jobs.int.test.ts'],
    title: 'both its order',
  },
]
