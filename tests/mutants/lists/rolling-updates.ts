/** Bugs that show while old and new code run at once, and in the times of an import. */
import type { Mutant } from '../mutant.js'

const worker = {
  promise: 'A postponed event waits, and keeps its attempt',
  file: 'packages/extensions/src/schemas/checked-consumer.ts',
  tests: ['packages/extensions/src/schemas/newer-versions.test.ts'],
}
const projection = {
  promise: 'Exactly once in a database',
  tests: ['packages/projections/src/standby.int.test.ts'],
  title: 'in LevelDB',
}

export const mutants: Mutant[] = [
  {
    name: 'an own loop gets an event of a newer version',
    ...worker,
    before: 'if (error === undefined) return new Attempt',
    after: 'if (error !== null) return new Attempt',
  },
  {
    name: 'a handler that decides on a newer event uses an attempt',
    ...worker,
    before: 'eventError ?? newerVersionIn(error)',
    after: 'eventError',
  },
  {
    name: 'an event that nobody knows comes every second',
    ...worker,
    file: 'packages/extensions/src/schemas/newer-events.ts',
    before: 'ageMs * delayShareOfAge',
    after: '0',
  },
  {
    name: 'a prepared version is written',
    ...worker,
    promise: 'Readers get the declared shape',
    file: 'packages/extensions/src/schemas/checked-new-event.ts',
    before: 'const checked = checkedBy(written, ',
    after: 'const checked = checkedBy(read, ',
  },
  {
    name: 'a replaced projection waits for the events of its own query',
    ...projection,
    file: 'packages/projections/src/standby.ts',
    before: 'current.source ?? source',
    after: 'source',
  },
  {
    name: 'a replaced projection does not wait for the last event of its receipt',
    ...projection,
    file: 'packages/projections/src/standby.ts',
    before: 'id + 1n',
    after: 'id',
  },
  {
    name: 'a rollback displaces a version that has just moved',
    ...projection,
    file: 'packages/projections/src/read-model.ts',
    before: ' && encodeVersions(versions) === encodeVersions(stalled)',
    after: '',
  },
  {
    name: 'LevelDB removes the entries that a rollback needs',
    ...projection,
    file: 'packages/projections/src/level-store.ts',
    before: '[current, next, ...kept]',
    after: '[current, next]',
  },
  {
    name: 'the day number of a spreadsheet becomes a time in 1970',
    promise: 'Input is not taken for something else',
    file: 'packages/input/src/times/field-time.ts',
    before: 'if (other !== undefined) return other',
    after: 'if (other !== undefined) return undefined',
    tests: ['packages/input/src/events/field-time.test.ts'],
  },
]
