/** Bugs in the calls that share a stream, and in the session that a cursor keeps from read to read. */
import type { Mutant } from '../mutant.js'

const tests = ['packages/client/src/frequent-calls.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a former owner reads without taking the cursor back',
    promise: 'No commit undoes a seek',
    file: 'packages/core/src/level/cursor/cursor.ts',
    before: 'session !== this.#session || session <= 1',
    after: 'this.#session === undefined || session <= 1',
    tests: ['packages/core/src/level/cursor/kept-session.test.ts'],
    title: 'a former owner',
  },
  {
    name: 'a client reads new events in a session that an earlier backup has',
    promise: 'No gap, no duplicate',
    file: 'packages/core/src/level/cursor/takeover-guard.ts',
    before: ' && id <= read.lastId',
    after: '',
    tests: ['packages/core/src/level/cursor/kept-session.test.ts'],
    title: 'until it has new events',
  },
  {
    name: 'a client keeps its session after a failed commit',
    promise: 'No gap, no duplicate',
    file: 'packages/client/src/cursor-openings.ts',
    before: 'this.#session = 0n',
    after: '',
    tests,
    title: 'fences a failed commit',
  },
  {
    name: 'an idle stream of calls counts as a dropped one',
    promise: 'Costs follow the work',
    file: 'packages/client/src/connection/call-stream.ts',
    before: 'this.#waiting.size === 0 && !this.#isPinged',
    after: 'this.#waiting.size === 0 && this.#isRetired',
    tests,
    title: 'outlasts the pauses',
  },
]
