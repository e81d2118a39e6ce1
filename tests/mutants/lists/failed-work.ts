/** Bugs in what consumers do with events that have failed. */
import type { Mutant } from '../mutant.js'

export const mutants: Mutant[] = [
  {
    name: 'a discarded dead letter goes back',
    promise: 'No gap, no duplicate',
    file: 'packages/core/src/level/plugins/consumer/dead-letters/replay-dead-letters.ts',
    before: "action === 'retry' ? letters : []",
    after: 'letters',
    tests: ['packages/core/conformance/memory-level.int.test.ts'],
    title: 'a single dead letter',
  },
  {
    name: 'a redaction keeps the errors of delayed events',
    promise: 'Erasure is finished',
    file: 'packages/core/src/level/plugins/consumer/consumer-groups.ts',
    before: 'this.errors.clear()',
    after: '',
    tests: ['packages/core/conformance/memory-level.int.test.ts'],
    title: 'lists its delayed events',
  },
  {
    name: 'each error is permanent',
    promise: 'No gap, no duplicate',
    file: 'packages/core/src/contract/consumer/permanent-error.ts',
    before: 'mark in Object(error)',
    after: 'error !== undefined',
    tests: ['packages/core/conformance/memory-level.int.test.ts'],
    title: 'a PermanentError of any',
  },
  {
    name: 'an interrupted attempt counts as new',
    promise: 'No gap, no duplicate',
    file: 'packages/core/src/level/plugins/consumer/queries/interrupted-events.ts',
    before: 'attempt === 1',
    after: 'attempt === 0',
    tests: ['packages/core/src/level/cursor/after-a-consumer.test.ts'],
    title: 'postponed without a delay',
  },
  {
    name: 'a script with a query stores what it has passed over',
    promise: 'No gap, no duplicate',
    file: 'packages/core/src/level/plugins/consumer/position/cursor-preview.ts',
    before: 'seesAll && original',
    after: 'original',
    tests: ['packages/core/conformance/memory-level.int.test.ts'],
    title: 'behind a retry that was trimmed',
  },
  {
    name: 'a blocked log takes its workers for silent',
    promise: 'Ordered consumers keep the order',
    file: 'packages/core/src/contract/consumer/silence-timer.ts',
    before: 'Math.ceil(timeoutMs / silenceSteps)',
    after: 'Math.ceil(timeoutMs / Math.sign(silenceSteps))',
    tests: ['packages/core/src/level/plugins/consumer/handover/handover.test.ts'],
  },
]
