import type { Contestant, Scenario } from '../../src/scenario'
import { measureScan } from '../../src/scenarios/scan'
import {
  mixedLog,
  plainAndTagged,
  plainLog,
  plainTopic,
  scanEvents,
  taggedTopic,
} from '../data-sets'
import { plain, plainAmongTagged, plainGoals, tagged } from '../plain-events'

/** Reads all events of a topic in order, one by one. */
export const scanScenario: Scenario = {
  name: 'scan',
  title: 'full scan, one by one, 100-byte events',
  unit: 'events/s',
  data: plainAndTagged,
  contestants: [
    scan(plain, plainLog, plainTopic),
    scan(plainAmongTagged, mixedLog, plainTopic),
    scan(tagged, mixedLog, taggedTopic),
  ],
  goals: plainGoals,
}

/** Scans a topic of the data set `plainAndTagged`. */
export function scan(
  name: string,
  directoryIn: (data: string) => string,
  topic: string,
): Contestant {
  return {
    name,
    async run({ data, scale }) {
      const { openLog } = await import('../../src/stores/goethe')
      const { log, close } = await openLog(directoryIn(data), 'os')
      const sample = await measureScan(log, topic, scanEvents(scale))
      await close()
      return sample
    },
  }
}
