/** Each way in which the topic 'sales' of an embedded log loses some of four events, for the tests of readers in other packages. */
import type { EventLog } from '../src/level/event-log.js'

type Removal = (
  log: Pick<EventLog, 'trim' | 'setRetention' | 'enforceRetention'>,
) => Promise<unknown>

export const removals: Record<string, Removal> = {
  'a trim': (log) => log.trim('sales', { before: 3 }),
  'a trim of everything': (log) => log.trim('sales', { before: 'end' }),
  'a retention by count': async (log) => {
    await log.setRetention('sales', { count: 2 })
    await log.enforceRetention()
  },
  'a retention by bytes': async (log) => {
    await log.setRetention('sales', { bytes: 1 })
    await log.enforceRetention()
  },
}
