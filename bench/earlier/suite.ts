import type { Suite } from '../src/suite'
import { scenarios } from './scenarios'

/** Finds out whether a change has slowed down appends, commands or scans. */
export const earlierSuite: Suite = {
  name: 'earlier',
  description: 'Measures this version against the one that --earlier names.',
  scenarios,
  prepare: () => Promise.resolve({}),
  results: { json: 'earlier.json', chart: 'earlier.svg' },
}
