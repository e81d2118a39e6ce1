/** Bugs that take a name, a number, a row or a time for something else. */
import type { Mutant } from '../mutant.js'

const promise = 'Input is not taken for something else'
const conformance = ['packages/core/conformance/memory-level.int.test.ts']
const tables = ['packages/input/src/odd-lines.slow.test.ts']
const positions = ['packages/cli/src/commands/keys-and-pages.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'an abbreviation of a time zone passes',
    promise,
    file: 'packages/core/src/contract/append/schedule-check.ts',
    before: 'checkUnambiguousZone(timeZone)',
    after: '',
    tests: conformance,
    title: 'an abbreviation',
  },
  {
    name: 'a sequence behind before: counts as an id',
    promise,
    file: 'packages/core/src/contract/arguments/position-text.ts',
    before: String.raw`(0|\d{17,})`,
    after: String.raw`\d+`,
    tests: positions,
  },
  {
    name: 'a sequence behind after: counts as an id',
    promise,
    file: 'packages/cli/src/arguments/position.ts',
    before: 'startOfText(withWholeId(text),',
    after: 'startOfText(text,',
    tests: positions,
  },
  {
    name: 'the labels of rows replace a column with the same name',
    promise,
    file: 'packages/input/src/tables/table-header.ts',
    before: 'while (names.includes(name))',
    after: 'while (names.length === 0)',
    tests: tables,
    title: 'pandas',
  },
  {
    name: 'a word in any cell makes a row of totals',
    promise,
    file: 'packages/input/src/tables/totals-row.ts',
    before: "cells.find((cell) => cell.trim() !== '')",
    after: 'cells.at(-1)',
    tests: tables,
    title: 'is no total',
  },
  {
    name: 'a recurrence keeps the time of a wrong clock that made it due',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/contract/schedule/wrong-clock.ts',
    before: '[scheduledMs, lastIdMs]',
    after: '[scheduledMs]',
    tests: conformance,
    title: 'starts anew',
  },
  {
    name: 'a wrong clock of the past undoes a run of an occurrence',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/contract/schedule/wrong-clock.ts',
    before: ' && atMs > traceMs - aheadMsMax',
    after: '',
    tests: conformance,
    title: 'starts anew',
  },
  {
    name: 'a kept state hides that a trim took events of the snapshot',
    promise: 'Decisions miss no event',
    file: 'packages/core/src/contract/decide/basis.ts',
    before: "this.snapshotDropped = 'eventsGone'",
    after: '',
    tests: conformance,
    title: 'of its snapshot',
  },
  {
    name: 'a trim of a second topic counts as a redaction',
    promise: 'Decisions miss no event',
    file: 'packages/core/src/contract/decide/basis.ts',
    before: "return (await this.#headIdNow('linearizable', head.headCount)) !== head.headId",
    after: 'return false',
    tests: conformance,
    title: 'its second topic',
  },
]
