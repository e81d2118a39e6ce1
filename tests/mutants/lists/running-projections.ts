/** Bugs in the answer to whether a projection runs. */
import type { Mutant } from '../mutant.js'

const file = 'packages/core/src/level/plugins/reports/projection-instances.ts'
const tests = ['packages/core/src/level/plugins/reports/projection-instances.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'the log keeps every instance of a projection',
    promise: 'Memory is bounded',
    file,
    before: 'running.size <= projectionInstancesMax',
    after: 'running.size <= projectionInstancesMax * 1e9',
    tests,
  },
]
