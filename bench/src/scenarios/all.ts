import type { Scenario } from '../scenario'
import { appendScenario } from './append'
import { memoryScenario } from './memory'
import { openScenario } from './open'
import { plainReadScenarios } from './plain-reads'
import { plainWriteScenarios } from './plain-writes'
import { scanScenario } from './scan'
import { seekScenario } from './seek'
import { shopReadScenarios } from './shop-reads'
import { inFlightScenario, oneAtATimeScenario } from './single-appends'
import { startScenario } from './start'
import { tailsScenario } from './tails'

/** All embedded scenarios, in the order in which they run. */
export const scenarios: readonly Scenario[] = [
  appendScenario('os', 100),
  appendScenario('fsync', 100),
  appendScenario('os', 1024),
  appendScenario('fsync', 1024),
  inFlightScenario('os'),
  inFlightScenario('fsync'),
  oneAtATimeScenario,
  scanScenario,
  tailsScenario,
  seekScenario,
  ...plainReadScenarios,
  ...shopReadScenarios,
  ...plainWriteScenarios,
  memoryScenario,
  openScenario,
  startScenario,
]
