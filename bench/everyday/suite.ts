import { embeddedSuite } from '../src/embedded-suite'
import type { Suite } from '../src/suite'
import { orderScenarios } from './order-scenarios'
import { servedAppendScenario } from './served-append'
import { taggedAppendScenario } from './tagged-append'

/** Measures what an application does: one call at a time, on entities that are not in memory. */
export const everydaySuite: Suite = {
  name: 'everyday',
  description: 'Measures one call at a time against an events table in SQLite.',
  scenarios: [
    ...orderScenarios,
    taggedAppendScenario('os'),
    taggedAppendScenario('fsync'),
    servedAppendScenario,
  ],
  prepare: (report, selected) => embeddedSuite.prepare(report, selected),
  results: { json: 'everyday.json', chart: 'everyday.svg' },
}
