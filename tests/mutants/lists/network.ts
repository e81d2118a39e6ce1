/** Bugs against the promises over the network. */
import type { Mutant } from '../mutant.js'

export const mutants: Mutant[] = [
  {
    name: 'a producer whose append has an unknown outcome is used again',
    promise: 'Retries are safe',
    file: 'packages/client/src/append/producer-pool.ts',
    before:
      "sequences.set(topic, sequence)\n        if (outcome !== 'unknown') this.#giveBack(producer)",
    after: 'sequences.set(topic, sequence)\n        this.#giveBack(producer)',
    tests: ['packages/client/src/append/producer-pool.test.ts'],
  },
  {
    name: 'a client sends a stored append again under another producer',
    promise: 'Retries are safe',
    file: 'packages/client/src/append/append-errors.ts',
    before: 'producer.sequence > expectedSequence',
    after: 'producer.sequence !== expectedSequence',
    tests: ['packages/client/src/append/append-errors.test.ts'],
  },
  {
    name: 'a refusal of rights hides that an earlier attempt may be stored',
    promise: 'Unknown outcomes have their own codes',
    file: 'packages/client/src/append/append-errors.ts',
    before: "  'GOETHE_PRODUCER_SEQUENCE',\n])",
    after: "  'GOETHE_PRODUCER_SEQUENCE',\n  'GOETHE_FORBIDDEN',\n])",
    tests: ['packages/client/src/appends.int.test.ts'],
    title: 'whose retry meets',
  },
  {
    name: 'a failed write counts as not done',
    promise: 'Unknown outcomes have their own codes',
    file: 'packages/client/src/connection/error-kinds.ts',
    before: "  'GOETHE_CANCELLED',\n  'GOETHE_OUTCOME_UNKNOWN',\n  'GOETHE_WRITE_FAILED',",
    after: "  'GOETHE_CANCELLED',\n  'GOETHE_OUTCOME_UNKNOWN',",
    tests: ['packages/client/src/appends.int.test.ts'],
    title: 'whose write has failed',
  },
  {
    name: 'a read in reverse repeats an event after a lost connection',
    promise: 'Streams continue',
    file: 'packages/client/src/read-source.ts',
    before: 'reverse ? firstId - 1n :',
    after: 'reverse ? firstId :',
    tests: ['packages/client/src/reads.int.test.ts'],
    title: 'in reverse has no gap',
  },
  {
    name: 'a read from the end forgets where it began',
    promise: 'Streams continue',
    file: 'packages/client/src/read-source.ts',
    before: '        if (beganAfter !== undefined) this.#from = { after: beganAfter }\n',
    after: '',
    tests: ['packages/client/src/reads.int.test.ts'],
    title: 'goes on from where that was',
  },
]
