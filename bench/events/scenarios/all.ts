import type { Scenario } from '../../src/scenario'
import { appendScenario } from './append'
import { commandsScenario, firstCommandsScenario } from './commands'
import { findScenario } from './find'
import { liveReadersScenario } from './live-readers'
import { scanScenario } from './scan'

/** All scenarios with events that have a type and tags, in the order in which they run. */
export const scenarios: readonly Scenario[] = [
  appendScenario('os'),
  appendScenario('fsync'),
  scanScenario,
  liveReadersScenario,
  findScenario,
  commandsScenario,
  firstCommandsScenario,
]
