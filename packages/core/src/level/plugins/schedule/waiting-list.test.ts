import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { EventLog } from '../../event-log.js'
import { Store } from '../../store/store.js'
import { manualClock } from '../../../testing.js'

test.for([
  ['a', { key: 'often' }, ['often']],
  ['a', { key: 'often', limit: 1 }, ['often']],
  ['*', {}, ['once', 'often']],
  ['*', { limit: 1 }, ['once']],
] as const)(
  'a list of %s with %o has an event that recurs meanwhile at its new place',
  async ([topics, options, keys]) => {
    await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
    await log.schedule('a', '', { key: 'often', everyMs: 1000 })
    await log.schedule('a', '', { key: 'once', delayMs: 1500 })
    const [first] = await log.scheduled('a')
    const get = vi.spyOn(Store.prototype, 'get').mockImplementation(async function (
      this: Store,
      key,
    ) {
      get.mockRestore()
      await log.runScheduled('a', first!.position)
      return this.get(key)
    })
    expect((await log.scheduled(topics, options)).map(({ key }) => key)).toEqual(keys)
  },
)
