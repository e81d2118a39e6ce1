/** Bugs in the holds of consumers and projections, and in the count of lost events. */
import type { Mutant } from '../mutant.js'

const inDirectory = { tests: ['packages/core/conformance/memory-level.int.test.ts'] }
const inPostgres = { tests: ['packages/postgres/src/conformance.int.test.ts'] }
const holds = { promise: 'A hold keeps unfinished events', title: 'consumer: hold' }
const losses = { promise: 'Lost events are reported', title: 'consumer: lost events' }
const projections = { promise: holds.promise, tests: ['packages/projections/src/hold.test.ts'] }

export const mutants: Mutant[] = [
  {
    name: 'a consumer holds nothing before its first worker',
    ...holds,
    ...inDirectory,
    file: 'packages/core/src/contract/cursor/declared-holds.ts',
    before: "typeof options?.hold === 'boolean'",
    after: 'options?.hold === false',
  },
  {
    name: 'a worker without the option releases the hold in a directory',
    ...holds,
    ...inDirectory,
    file: 'packages/core/src/contract/cursor/hold-option.ts',
    before: "wanted === 'bounded' && !hold) return { hold,",
    after: "wanted === 'bounded') return { hold: false,",
  },
  {
    name: 'a worker without the option releases the hold in PostgreSQL',
    ...holds,
    ...inPostgres,
    file: 'packages/postgres/sql/cursor/holds.sql',
    before: 'coalesce(wanted, c.hold)',
    after: 'coalesce(wanted, false)',
  },
  {
    name: 'a projection releases what its next version needs',
    ...projections,
    file: 'packages/projections/src/hold.ts',
    before: 'next.lastId < current.lastId',
    after: 'next.lastId > current.lastId',
  },
  {
    name: 'a directory counts events as lost that the query leaves out',
    ...losses,
    ...inDirectory,
    file: 'packages/core/src/level/plugins/removal/trim/trim-losses.ts',
    before: ' && gets(event)',
    after: '',
  },
  {
    name: 'PostgreSQL counts no delayed job as lost',
    ...losses,
    ...inPostgres,
    file: 'packages/postgres/sql/removal/losses.sql',
    before: '(select true from',
    after: '(select false from',
  },
  {
    name: 'each start of a worker warns of the same loss',
    ...losses,
    ...inDirectory,
    file: 'packages/core/src/level/plugins/consumer/position/group-cursor.ts',
    before: 'isReported: true',
    after: 'isReported: false',
  },
  {
    name: 'a projection does not move its hold back',
    promise: 'A hold keeps unfinished events',
    file: 'packages/projections/src/hold.ts',
    before: 'lastId < (this.#position?.id ?? Infinity)',
    after: 'this.#position === undefined',
    tests: ['packages/projections/src/hold.test.ts'],
    title: 'moves back',
  },
]
