/** Bugs in the limits, pauses and postponements of the engine on abstract-level. */
import type { Mutant } from '../mutant.js'

const level = 'packages/core/src/level'
const stored = { tests: [`${level}/plugins/consumer/shared-limits/shared-limit.test.ts`] }
const model = { tests: ['tests/model/model.e2e.test.ts'], title: 'a log in memory' }
const conformance = (title: string): Pick<Mutant, 'tests' | 'title'> => ({
  tests: ['packages/core/conformance/memory-level.int.test.ts'],
  title: `stores view consumer: ${title}`,
})

export const mutants: Mutant[] = [
  {
    name: 'the laxest concurrency holds',
    promise: 'Limits apply',
    file: `${level}/plugins/consumer/shared-limits/shared-limit.ts`,
    before: 'Math.min(...this.#definitions.map(({ concurrency',
    after: 'Math.max(...this.#definitions.map(({ concurrency',
    ...conformance('limit of concurrency the strictest'),
  },
  {
    name: 'a limit has one place too many',
    promise: 'Limits apply',
    file: `${level}/plugins/consumer/shared-limits/shared-limit.ts`,
    before: 'this.#concurrency - this.#slotsInUse,',
    after: 'this.#concurrency - this.#slotsInUse + 1,',
    ...conformance('limit of concurrency all workers'),
  },
  {
    name: 'a start that is under way does not count for the rate',
    promise: 'Limits apply',
    file: `${level}/plugins/consumer/shared-limits/shared-limit.ts`,
    before: '(nowMs) - this.#starting.size',
    after: '(nowMs)',
    ...stored,
  },
  {
    name: 'a lower priority passes between an ack and the next request',
    promise: 'Limits apply',
    file: `${level}/plugins/consumer/shared-limits/shared-limit.ts`,
    before: 'binding = claimed',
    after: 'binding = 0',
    ...conformance('priority the highest'),
  },
  {
    name: 'a restart frees the places of remote workers',
    promise: 'Limits apply',
    file: `${level}/plugins/consumer/shared-limits/shared-limit.ts`,
    before: 'this.#kept.add(id, count)',
    after: 'this.#kept.add(id, count - 1)',
    ...stored,
  },
  {
    name: 'booked starts are never used up',
    promise: 'Limits apply',
    file: `${level}/plugins/consumer/shared-limits/limit-store.ts`,
    before: 'booked.count -= starts',
    after: 'booked.count -= 0',
    ...stored,
  },
  {
    name: 'a limited delivery leaves before its start is stored',
    promise: 'Limits apply',
    file: `${level}/plugins/consumer/shared-limits/shared-limit.ts`,
    before: 'resolveAfter(stored)',
    after: 'resolveAfter(Promise.resolve())',
    ...stored,
  },
  {
    name: 'a new group ignores a stored pause',
    promise: 'A pause lasts',
    file: `${level}/plugins/consumer/position/group-cursor.ts`,
    before: '??= record.paused === true',
    after: '??= false',
    ...conformance('pause it survives a restart'),
  },
  {
    name: 'running workers do not hear of a pause',
    promise: 'A pause lasts',
    file: `${level}/plugins/consumer/consumer-group.ts`,
    before: 'this.#cursor.isPaused = isPaused',
    after: 'this.#cursor.isPaused &&= isPaused',
    ...conformance('pause the running job'),
  },
  {
    name: 'a postponed event comes again at once',
    promise: 'A postponed event waits, and keeps its attempt',
    file: `${level}/plugins/consumer/delivery/group-deliveries.ts`,
    before: 'lease.attempt, dueMs, lease.key',
    after: 'lease.attempt, 0, lease.key',
    ...model,
  },
  {
    name: 'a narrower query passes over a postponed event',
    promise: 'A postponed event waits, and keeps its attempt',
    file: `${level}/plugins/consumer/delivery/dispatcher.ts`,
    before: 'isPostponed || attempt > 1',
    after: '(isPostponed && isReplay) || attempt > 1',
    tests: [`${level}/plugins/consumer/queries/postponed-work.test.ts`],
  },
  {
    name: 'a worker that leaves aborts no signal',
    promise: 'A lost job is told to stop',
    file: `${level}/plugins/consumer/delivery/group-deliveries.ts`,
    before: 'of all) abortSignalOf(',
    after: 'of all.slice(1)) abortSignalOf(',
    ...model,
  },
]
