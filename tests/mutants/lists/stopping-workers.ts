/** Bugs in how workers and readers stop, or move to the next writer of a bucket. */
import type { Mutant } from '../mutant.js'

const loop = {
  file: 'packages/cli/src/delivery-loop.ts',
  tests: ['packages/cli/src/delivery-loop.int.test.ts'],
}

export const mutants: Mutant[] = [
  {
    name: 'a handover of a bucket waits for no handler',
    promise: 'Consumers keep order where they are told',
    file: 'packages/core/src/consumer/consumer-groups.ts',
    before: 'handlersEnded(this.handlers).then(cancel).then(resolve)',
    after: 'Promise.race([handlersEnded(this.handlers), 0]).then(cancel).then(resolve)',
    tests: ['packages/core/src/consumer/handover.test.ts'],
    title: 'a replaced log waits',
  },
  {
    name: 'a replaced server keeps its live readers',
    promise: 'Streams continue',
    file: 'packages/core/src/log-parts.ts',
    before: "reason.code === 'GOETHE_UNAVAILABLE'",
    after: "reason.code === 'GOETHE_FENCED'",
    tests: ['packages/server/src/served-bucket.int.test.ts'],
    title: 'a server hands its bucket over',
  },
  {
    name: 'an outage ends the command consume',
    promise: 'Streams continue',
    before: 'isOutage(error) && !this.#isStopped',
    after: 'isOutage(error) && this.#isStopped',
    ...loop,
  },
  {
    name: 'an interrupted command becomes a dead letter',
    promise: 'No gap, no duplicate',
    before: 'this.#leaving.abort()',
    after: '',
    ...loop,
  },
]
