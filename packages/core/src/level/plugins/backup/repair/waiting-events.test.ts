import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { EventLog } from '../../../event-log.js'
import { Store } from '../../../store/store.js'
import { waitingRange } from '../../../store/waiting-entries.js'
import { listWaiting } from '../../schedule/waiting-list.js'
import { manualClock } from '../../../../testing.js'
import type { Rebuild } from './rebuild.js'
import { copyWaiting } from './waiting-events.js'

test.for([
  [false, { once: 1000, often: 1000 }],
  [true, { often: 3000 }],
] as const)(
  'a repair repeats no occurrence, and keeps the schedule (in doubt: %s)',
  async ([isDoubtful, times]) => {
    const level = new MemoryLevel()
    await using log = await EventLog.open(level, { clock: manualClock(0n) })
    await log.schedule('a', '', { key: 'once', delayMs: 1000 })
    await log.schedule('a', '', { key: 'often', everyMs: 1000 })
    const target = await Store.open(new MemoryLevel(), 'os')
    async function* scan() {
      const options = { ...waitingRange(target), keyEncoding: 'view', valueEncoding: 'view' }
      for await (const [key, value] of level.iterator(options))
        yield { key, state: 'stored', isDoubtful, read: async () => value }
    }
    const rebuild = {
      remains: { scan },
      keyspaces: target.keyspaces,
      target: { add: target.write.bind(target) },
      report: { unknown: [] },
      features: new Set(),
    }
    await copyWaiting(rebuild as unknown as Rebuild, 2_500_000_000n)
    const waiting = await listWaiting(target, 'a', undefined)
    expect(waiting.map(({ key, at }) => [key, at.getTime()])).toEqual(Object.entries(times))
    expect(rebuild.features).toContain('recurrences')
  },
)
