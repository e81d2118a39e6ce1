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
    file: 'packages/core/src/consumer/running-handlers.ts',
    before: 'handlersEnded(handlers).then(cancel).then(resolve)',
    after: 'Promise.race([handlersEnded(handlers), 0]).then(cancel).then(resolve)',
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
  {
    name: 'a worker does not name its prefetched keys',
    promise: 'Consumers keep order where they are told',
    file: 'packages/client/src/consume/busy-deliveries.ts',
    before: ', ...ahead]',
    after: ', ...ahead.slice(1)]',
    tests: ['packages/client/src/consume/busy-deliveries.test.ts'],
  },
  {
    name: 'a worker gets events before the cursor counts it',
    promise: 'Consumers keep order where they are told',
    file: 'packages/core/src/consumer/returning-workers.ts',
    before: 'this.#missing + this.#raising > 0',
    after: 'this.#missing + this.#raising > 1',
    tests: ['packages/core/src/consumer/returning-workers.test.ts'],
  },
  {
    name: 'a failed owner waits for no handler',
    promise: 'Consumers keep order where they are told',
    file: 'packages/shared/src/participant.ts',
    before: 'owner.close(this.handlers)',
    after: 'owner.close()',
    tests: ['packages/shared/src/shared-log.int.test.ts'],
    title: 'waits for the handlers',
  },
  {
    name: 'a new owner forgets its handlers',
    promise: 'Consumers keep order where they are told',
    file: 'packages/shared/src/participant.ts',
    before: 'shareHandlers(owner.log,',
    after: 'shareHandlers(owner,',
    tests: ['packages/shared/src/ordered-workers.int.test.ts'],
    title: 'a log that has taken over',
  },
  {
    name: 'timeouts run while an ack waits',
    promise: 'Consumers keep order where they are told',
    file: 'packages/server/src/consume/outage-watch.ts',
    before: 'refuses || (',
    after: 'refuses && (',
    tests: ['packages/server/src/consume/polled-consumers.int.test.ts'],
    title: 'no delivery times out',
  },
  {
    name: 'timeouts run while a server stops',
    promise: 'Consumers keep order where they are told',
    file: 'packages/server/src/http/consumer-routes.ts',
    before: "'preClose'",
    after: "'onClose'",
    tests: ['packages/server/src/http/consumer-routes.int.test.ts'],
    title: 'a stopping server ends',
  },
]
