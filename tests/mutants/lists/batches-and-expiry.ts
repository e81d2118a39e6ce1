/** Bugs in `runBatches` and `expireTopics`. */
import type { Mutant } from '../mutant.js'

const batches = 'packages/core/src/contract/batches'
const expiry = 'packages/core/src/contract/expiry'
const conformance = ['packages/core/conformance/memory-level.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a batch with a bad event fails its neighbour too',
    promise: 'A crashing job fails alone',
    file: `${batches}/batch-splitter.ts`,
    before: 'return this.#fail(items[0]!, error)\n      }',
    after:
      'return this.#fail(items[0]!, error)\n      }\n      if (items.length === 2) return items.forEach((item) => item.reject(error))',
    tests: conformance,
    title: 'only an event that fails alone',
  },
  {
    name: 'a batch that returns at its signal counts as handled',
    promise: 'A lost job is told to stop',
    file: `${batches}/batch-call.ts`,
    before: 'if (this.isAborted) throw this.signal.reason',
    after: '',
    tests: [`${batches}/run-batches.test.ts`],
  },
  {
    name: 'batches do not pause in an outage',
    promise: 'Retries back off',
    file: `${batches}/batch-splitter.ts`,
    before: 'if (pacer.isPausing) await this.#lookAhead.untilTurn(waiting)',
    after: '',
    tests: [`${batches}/run-batches.test.ts`],
  },
  {
    name: 'a failed probe for a row of bad events uses an attempt',
    promise: 'Retries back off',
    file: `${batches}/batch-splitter.ts`,
    before: 'if (item.settledBy === undefined && !isPermanent({ error })) return false',
    after: '',
    tests: [`${batches}/look-ahead.test.ts`],
  },
  {
    name: 'a look past bad events lets retries use their attempts sooner',
    promise: 'Retries back off',
    file: `${batches}/look-ahead.ts`,
    before: 'await this.#fails(oldest, waiting)',
    after: 'return',
    tests: [`${batches}/look-ahead.test.ts`],
  },
  {
    name: 'a row of bad events holds up the good ones',
    promise: 'No job starves',
    file: `${batches}/look-ahead.ts`,
    before: 'series.postponed < postponedMax',
    after: 'series.postponed > postponedMax',
    tests: conformance,
    title: 'gets past a row of bad events',
  },
  {
    name: 'the retry of a bad event joins a batch of new events',
    promise: 'A crashing job fails alone',
    file: `${batches}/suspects.ts`,
    before: 'return attempt > 1 &&',
    after: 'return attempt > 2 &&',
    tests: conformance,
    title: 'stay out of the batches of new events',
  },
  {
    name: 'an expiry deletes a topic that has got a new event',
    promise: 'Acknowledged events are stored',
    file: `${expiry}/expiry-run.ts`,
    before: '{ lastId, ifUnused: true }',
    after: '{ lastId: lastId && undefined, ifUnused: true }',
    tests: conformance,
    title: 'right before the deletion',
  },
  {
    name: 'an expiry reads all of a held backlog',
    promise: 'Costs follow the work',
    file: `${expiry}/expiry-run.ts`,
    before: 'if (newCount >= topicsInFlightMax) continue',
    after: 'if (newCount >= 0) continue',
    tests: [`${expiry}/expire-topics.test.ts`],
  },
]
