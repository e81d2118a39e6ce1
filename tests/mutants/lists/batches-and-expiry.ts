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
    before: 'return items[0]!.reject(error)\n      }',
    after:
      'return items[0]!.reject(error)\n      }\n      if (items.length === 2) return items.forEach((item) => item.reject(error))',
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
    before: 'if (isOutage && !this.#isStopped) await this.#pause()',
    after: '',
    tests: [`${batches}/run-batches.test.ts`],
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
