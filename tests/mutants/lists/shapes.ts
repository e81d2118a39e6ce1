/** Bugs in the reading of events whose schema has changed. */
import type { Mutant } from '../mutant.js'

const promise = 'Readers get the declared shape'
const tests = ['packages/extensions/src/schemas/changed-shapes.test.ts']
const check = 'packages/extensions/src/schemas/output-check.ts'
const schema = 'packages/extensions/src/schemas/event-schema.ts'

export const mutants: Mutant[] = [
  {
    name: 'an old output lacks a new default',
    promise,
    file: check,
    before: 'return places.length === 0 ? old.value',
    after: 'return places.length >= 0 ? old.value',
    tests,
  },
  {
    name: 'a new field gets its value from a second transform',
    promise,
    file: check,
    before: "(has('added') && has('changed')) ||",
    after: '',
    tests,
  },
  {
    name: 'an upcast gives NaN beside a transform without an error',
    promise,
    file: check,
    before: 'if (shapeIssues.length > 0) {',
    after: 'if (shapeIssues.length < 0) {',
    tests,
  },
  {
    name: 'an append takes a schema that changes its own output',
    promise,
    file: check,
    before: ' && changesOfGiven(input, fit).length === 0',
    after: '',
    tests,
  },
  {
    name: 'a copy keeps what its new schema masks',
    promise,
    file: schema,
    before: 'refuseUnmasked(copy, ',
    after: 'if (this.#output === null) refuseUnmasked(copy, ',
    tests: ['packages/extensions/src/schemas/relayed-event.test.ts'],
  },
  {
    name: "a read ignores the schema in 'output'",
    promise,
    file: schema,
    before: '= this.validate(old.value, old.subject, this.#output)',
    after: '= old.value',
    tests,
  },
  {
    name: 'a typed upcast gets an input',
    promise,
    file: schema,
    before: 'value = present(output)',
    after: 'value = present(event.data)',
    tests,
  },
]
