import { embeddedSuite } from '../src/embedded-suite'
import type { Suite } from '../src/suite'
import { diskScenarios } from './disk-scenarios'
import { oldAccountScenarios } from './old-accounts'
import { orderScenarios } from './order-scenarios'
import { servedAppendScenario } from './served-append'
import { serviceScenarios } from './service-scenarios'
import { taggedAppendScenario } from './tagged-append'

/** Measures what an application does with entities, most of which are not in memory. */
export const everydaySuite: Suite = {
  name: 'everyday',
  description: 'Measures loads and commands against an events table in SQLite.',
  scenarios: [
    ...diskScenarios,
    ...orderScenarios,
    ...serviceScenarios,
    ...oldAccountScenarios,
    taggedAppendScenario('os'),
    taggedAppendScenario('fsync'),
    servedAppendScenario,
  ],
  prepare: (report, selected) => embeddedSuite.prepare(report, selected),
  results: { json: 'everyday.json', chart: 'everyday.svg' },
}
