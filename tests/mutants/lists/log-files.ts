/** Bugs in the options for log files and local times. */
import type { Mutant } from '../mutant.js'

const promise = 'Input is not taken for something else'
const parts = ['packages/input/src/left-out-parts.test.ts']
const imports = ['packages/cli/src/append/log-files.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a line within a quoted value counts as a comment',
    promise,
    file: 'packages/input/src/tables/table-rows.ts',
    before: "this.error ? more[at]! : ''",
    after: "''",
    tests: parts,
  },
  {
    name: 'a document without the named array is passed over',
    promise,
    file: 'packages/input/src/json/json-records.ts',
    before: 'line: this.#line, hasArray: false',
    after: 'line: this.#line, hasArray: this.#document.hasArray',
    tests: parts,
  },
  {
    name: 'a continued append forgets the first pass of the repeated hour',
    promise,
    file: 'packages/cli/src/append/input-events.ts',
    before: '!leftOut && options.timeZone !== undefined)',
    after: '!leftOut && options.timeZone === null)',
    tests: imports,
    title: 'in the second hour',
  },
  {
    name: 'a resumed import takes shifted rows for edited ones',
    promise,
    file: 'packages/input/src/resuming/imported-events.ts',
    before: "row.time !== undefined && kind !== 'shifted'",
    after: "kind !== 'shifted'",
    tests: imports,
    title: 'shifted rows',
  },
  {
    name: 'a position with an offset moves into the zone',
    promise,
    file: 'packages/core/src/contract/arguments/local-position.ts',
    before: ' || parts.offsetMinutes !== undefined',
    after: '',
    tests: ['packages/cli/src/arguments/zone-option.int.test.ts'],
    title: 'the position',
  },
]
