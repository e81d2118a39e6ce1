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
    before: 'if (added.length === 0) return old.value',
    after: 'if (added.length >= 0) return old.value',
    tests,
  },
  {
    name: 'a new field gets its value from a second transform',
    promise,
    file: check,
    before: 'if (changes.length > 0 || hasLongerList',
    after: 'if (hasLongerList',
    tests,
  },
  {
    name: 'an upcast gives NaN beside a transform without an error',
    promise,
    file: check,
    before: 'isMissing(value, pathOf(issue)) || isOfType(issue, value)',
    after: 'false',
    tests,
  },
  {
    name: "a read ignores the schema in 'output'",
    promise,
    file: schema,
    before: 'return this.validate(old.value, old.subject, this.#output)',
    after: 'return old.value',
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
