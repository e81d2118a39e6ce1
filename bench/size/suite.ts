import { embeddedSuite } from '../src/embedded-suite'
import { largeReadScenarios } from '../src/scenarios/plain-reads'
import { largeShopReadScenarios } from '../src/scenarios/shop-reads'
import { writtenScenario } from '../src/scenarios/written'
import type { Suite } from '../src/suite'
import { besideScenario } from './beside'
import { appendBatches } from './fill'
import { type Row, comparison, contestant, sizeScenario } from './grown-log'
import { batches, lone, rows, topics } from './rows'

const merged: Row = {
  ...lone,
  name: 'merged',
  title: 'n events, appended one by one or in batches',
  size: 1_000_000,
  steps: lone.steps.map((step) => ({ ...step, atMost: 1.5 })),
}

const mergedScenario = comparison(
  merged,
  contestant('in batches', { ...merged, prepare: appendBatches }),
  contestant('one by one', merged),
)

/**
 * Measures how the CPU time of some work grows when the log is ten times as large. That time includes opening the
 * log. The larger log may cost 12 times as much if the work grows with the log, and otherwise 1.3 times. Each step
 * begins when the log has ended its background work. Opening is the median of 51 runs.
 */
export const sizeSuite: Suite = {
  name: 'size',
  description: 'Compares the cost of the same work on a log and on one ten times as large.',
  scenarios: [...rows.map(sizeScenario), mergedScenario, besideScenario],
  prepare: () => Promise.resolve({}),
  results: { json: 'size.json', chart: 'size.svg' },
}

const readScenarios = [...largeReadScenarios, ...largeShopReadScenarios]

export const largeSuite: Suite = {
  name: 'large',
  description:
    'The same with up to 100 million events and a million topics, the bytes written, and seeks among ten million events; needs 15 GB of disk.',
  scenarios: [
    { ...batches, size: 10_000_000 },
    { ...topics, size: 100_000 },
  ]
    .map(sizeScenario)
    .concat(writtenScenario, readScenarios),
  prepare: async (report, selected) =>
    selected.some((scenario) => readScenarios.includes(scenario))
      ? embeddedSuite.prepare(report, selected)
      : {},
  results: { json: 'large.json', chart: 'large.svg' },
}
