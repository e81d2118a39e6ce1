/** Bugs in what protects the loop of a plain cursor. */
import type { Mutant } from '../mutant.js'

const tests = ['packages/core/conformance/memory-level.int.test.ts']
const fences = { promise: 'No commit undoes a seek', tests, title: 'cursor: its own reads' }
const losses = { promise: 'Lost events are reported', tests, title: 'overtaken cursor of ' }

export const mutants: Mutant[] = [
  {
    name: 'an array is committed over a seek back',
    ...fences,
    file: 'packages/core/src/contract/cursor/read-fence.ts',
    before: 'awaitsRedelivery || this.#inFlightAtMove',
    after: 'this.#inFlightAtMove',
  },
  {
    name: 'a slow loop commits once a new read has its event',
    ...fences,
    file: 'packages/core/src/contract/cursor/read-fence.ts',
    before: ' || this.#inFlightAtMove.has(given)',
    after: '',
  },
  {
    name: 'an aborted read rejects as fenced',
    ...fences,
    file: 'packages/core/src/contract/cursor/cursor-iteration.ts',
    before: 'signal?.aborted ? abortedError(signal)',
    after: 'signal?.aborted === false ? abortedError(signal)',
  },
  {
    name: 'a finished read forgets its uncommitted events',
    ...fences,
    file: 'packages/core/src/contract/cursor/read-fence.ts',
    before: 'this.#committedId >= this.#returnedId',
    after: 'this.#committedId >= 0n',
  },
  {
    name: 'a seek that passes no event counts as a skip',
    ...fences,
    file: 'packages/core/src/contract/cursor/read-fence.ts',
    before: ' && first.id <= target.after',
    after: '',
  },
  {
    name: 'a refused seek still fences commits',
    ...fences,
    file: 'packages/core/src/contract/cursor/read-fence.ts',
    before: ') this.#repetition = earlier',
    after: ') void earlier',
    title: 'a refused move',
  },
  {
    name: 'a refused seek lifts an earlier fence',
    ...fences,
    file: 'packages/core/src/contract/cursor/read-fence.ts',
    before: ') this.#repetition = earlier',
    after: ') this.#repetition = undefined',
    title: 'a refused move',
  },
  {
    name: 'a cursor overlooks two lost events',
    promise: losses.promise,
    tests: ['packages/core/src/contract/cursor/missed-events.test.ts'],
    file: 'packages/core/src/contract/cursor/missed-events.ts',
    before: 'before.sequence > events.length',
    after: 'before.sequence > events.length + 2',
  },
  {
    name: 'a second rewind counts as a skip',
    ...fences,
    file: 'packages/core/src/contract/cursor/read-fence.ts',
    before: ' && passesCommit',
    after: '',
    title: 'behind the last commit',
  },
  {
    name: 'a poll overlooks the loss in its cached record',
    ...losses,
    file: 'packages/core/src/level/cursor/cursor.ts',
    before: 'if (missedTo(record, this.#match) !== undefined) return false',
    after: '',
  },
  {
    name: 'a poll overlooks the trim in the cached state of its topic',
    ...losses,
    file: 'packages/core/src/level/cursor/cursor.ts',
    before: ' && state.trimmed.sequence <= record.sequence',
    after: '',
  },
]
