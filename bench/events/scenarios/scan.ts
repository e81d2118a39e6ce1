import { earlierEventLog } from '../../src/earlier-version'
import type { Contestant, Scenario } from '../../src/scenario'
import { measureScan } from '../../src/scenarios/scan'
import {
  earlierLog,
  mixedLog,
  plainAndTagged,
  plainLog,
  plainTopic,
  scanEvents,
  taggedTopic,
} from '../data-sets'
import { plain, plainAmongTagged, plainGoals, plainInEarlier, tagged } from '../plain-events'

/** Reads all events of a topic in order, one by one. */
export const scanScenario: Scenario = {
  name: 'scan',
  title: 'full scan, one by one, 100-byte events',
  unit: 'events/s',
  data: plainAndTagged,
  contestants: [
    scan(plain, plainLog, plainTopic),
    scan(plainAmongTagged, mixedLog, plainTopic),
    scan(plainInEarlier, earlierLog, plainTopic, true),
    scan(tagged, mixedLog, taggedTopic),
  ],
  goals: plainGoals,
}

/** Scans a topic of the data set `plainAndTagged`. */
export function scan(
  name: string,
  directoryIn: (data: string) => string,
  topic: string,
  byEarlierVersion = false,
): Contestant {
  return {
    name,
    async run({ data, scale, earlier }) {
      const { openLog } = await import('../../src/stores/goethe')
      const version = byEarlierVersion ? await earlierEventLog(earlier) : undefined
      const { log, close } = await openLog(directoryIn(data), 'os', version)
      const sample = await measureScan(log, topic, scanEvents(scale))
      await close()
      return sample
    },
  }
}
