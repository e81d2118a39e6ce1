import type { TestFunctions } from '../conformance/suite.js'

/** How the titles of the conformance cases begin that take longest. */
const heavyCases = [
  'an event of 16 MiB',
  'one event that is too large keeps all of it out',
  '300 topics in one append',
  '1,500 topics are read',
  '1,200 lone appends',
  'postponed events take no room from new ones',
  'many events may wait for one',
  'every flipped bit and every missing end',
  'appends, trims, deletes, reads and verify leave a sound log (seed 2)',
  'appends, trims, deletes, reads and verify leave a sound log (seed 3)',
]

/** Leaves out the heavy cases, for a variant of an engine or transport that runs them elsewhere. */
export function withoutHeavyCases(declare: TestFunctions['it']): TestFunctions['it'] {
  return (title, body) => heavyCases.some((one) => title.startsWith(one)) || declare(title, body)
}
