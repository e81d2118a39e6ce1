/** Waits until a consumer has no work left; see idle.sql. */
import { queryOf } from '../cursor/requests.js'
import { consumerStepsMax } from '../limits.js'
import type { ConsumerContext } from './consumer-context.js'
import type { Stop } from './wake-ups.js'
import { isOutage } from '../database/outage.js'

/** It waits through an outage. After `stop`, it resolves too. `whileBusy` waits for the caller's own worker. */
export async function untilIdle(
  { database, lifecycle, wakeUps, name, settings, watcher, appendDue }: ConsumerContext,
  waitsForRetries: boolean,
  stop: Stop,
  whileBusy: () => Promise<void> | undefined,
): Promise<void> {
  const request = {
    ...name,
    query: queryOf(settings.match),
    waitsForRetries: waitsForRetries || undefined,
    stepsMax: consumerStepsMax,
  }
  await appendDue()
  while (!stop.isStopped) {
    lifecycle.assertOpen()
    try {
      const { isIdle, isBehind, hasPassed, change } = await database.ask('consumer_rest', request)
      if (isBehind && (await database.idAssignment.tryToRun()) === undefined) {
        watcher.poke()
        continue
      }
      if (!hasPassed) await database.change('catch_up', { ...name, stepsMax: consumerStepsMax })
      if (isIdle) return
      await wakeUps.untilChange({ change }, stop)
      // Each call of a busy worker is a change, and a look after each would compete with the jobs.
      await whileBusy()
    } catch (error) {
      if (!isOutage(error)) throw error
    }
  }
}
