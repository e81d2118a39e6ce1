/** Bugs in kept states. */
import type { Mutant } from '../mutant.js'

const promise = 'Decisions miss no event'
const tests = ['packages/core/src/decide/fold.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a state outlives a redaction',
    promise,
    file: 'packages/core/src/read/removals.ts',
    before: 'if (isErasure) version.redactions = undefined',
    after: '',
    tests,
  },
  {
    name: 'a state outlives a trim',
    promise,
    file: 'packages/core/src/read/removals.ts',
    before: 'version.name = undefined',
    after: '',
    tests,
  },
  {
    name: 'a state outlives its history',
    promise,
    file: 'packages/core/src/decide/version.ts',
    before: 'includes: before?.point',
    after: "includes: before && '0-0-0'",
    tests,
  },
  {
    name: 'a caller gets the kept state itself',
    promise,
    file: 'packages/core/src/decide/kept-states.ts',
    before: 'copyState(kept.state as State).state',
    after: 'kept.state as State',
    tests,
  },
  {
    name: 'an erasure leaves a kept state in memory',
    promise,
    file: 'packages/core/src/decide/kept-states.ts',
    before: 'if (isErasure) this.delete(key)',
    after: 'if (isErasure) this.#expire(kept)',
    tests,
  },
  {
    name: 'two wrappers share their states',
    promise,
    file: 'packages/core/src/decide/kept-states.ts',
    before: 'this.#views.set(log, ++this.#lastNumber)',
    after: 'this.#views.set(log, 0)',
    tests,
  },
  {
    name: 'a follower adds a redacted event to a kept state',
    promise,
    file: 'packages/core/src/decide/basis.ts',
    before: 'if (lastId > place.throughId) place.throughId = lastId',
    after: '',
    tests,
  },
  {
    name: 'a read that a redaction has overtaken is kept',
    promise,
    file: 'packages/core/src/decide/basis.ts',
    before: "change === 'any' ? undefined : now",
    after: 'now',
    tests,
  },
  {
    name: 'a decision gives its key to its other topics',
    promise,
    file: 'packages/core/src/append/part-keys.ts',
    before: 'fingerprint === decisionFingerprint && part !== parts[0]',
    after: 'false',
    tests: ['packages/core/conformance/memory-level.int.test.ts'],
    title: 'belongs only to its own topic',
  },
  {
    name: 'decide reports an unknown outcome as a refusal',
    promise,
    file: 'packages/core/src/decide/decided-append.ts',
    before: 'throw unknown ?? error',
    after: 'throw error',
    tests,
  },
]
