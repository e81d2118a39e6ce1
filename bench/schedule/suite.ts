import { installDebian } from '../src/install-debian'
import { installPeers } from '../src/install-peers'
import type { Suite } from '../src/suite'
import { redisVersion } from '../server/suite'
import { limitedScenario, rateLimitedScenario } from './limited'
import { millionScenario } from './million'
import { deliverScenario, scheduleScenario } from './rates'

/** Compares scheduled events and limits with those of a job queue. */
export const scheduleSuite: Suite = {
  name: 'schedule',
  description: 'Measures scheduled events and limited queues against BullMQ on Redis.',
  scenarios: [
    scheduleScenario,
    deliverScenario,
    limitedScenario,
    rateLimitedScenario,
    millionScenario,
  ],
  async prepare(report) {
    const versions = await installPeers(report)
    await installDebian(['redis-server']).catch((error: Error) => {
      report(`Redis may be missing: ${error.message}`)
    })
    return { ...versions, 'redis-server': await redisVersion().catch(() => 'missing') }
  },
  results: { json: 'schedule.json', chart: 'schedule.svg' },
}
