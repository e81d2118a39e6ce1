/** Bugs in how readers give up their snapshots. */
import type { Mutant } from '../mutant.js'

const inTopicScan = {
  promise: 'No gap, no duplicate',
  file: 'packages/core/src/level/read/topic-scan.ts',
  tests: ['packages/core/src/level/read/renewal.test.ts'],
}

export const mutants: Mutant[] = [
  {
    ...inTopicScan,
    name: 'a renewal closes a scan that needs a snapshot',
    before: '!skipsTrimmed && nextId',
    after: 'skipsTrimmed && nextId',
    title: 'trims ahead of',
  },
  {
    ...inTopicScan,
    name: 'a renewal trusts the memory about trims',
    before: 'this.#isStoredFrom(nextId)',
    after: 'this.#isStoredFrom(this.#lastId)',
    title: 'has not reported',
  },
  {
    ...inTopicScan,
    name: 'a renewal loses the last unread event to a trim',
    before: 'nextId <= this.#lastId',
    after: 'nextId < this.#lastId',
    title: 'near its end',
  },
  {
    name: 'one kept snapshot causes renewals of all scans',
    promise: 'Costs follow the work',
    file: 'packages/core/src/level/plugins/removal/space/space-recovery.ts',
    before: "this.#dueScans = 'kept'",
    after: "this.#dueScans = 'all'",
    tests: ['packages/core/src/level/plugins/removal/space/space-recovery.test.ts'],
  },
]
