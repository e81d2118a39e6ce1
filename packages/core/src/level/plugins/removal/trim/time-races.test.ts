import { MemoryLevel } from 'memory-level'
import { describe, expect, it, vi } from 'vitest'
import { manualClock } from '../../../../testing.js'
import { EventLog } from '../../../event-log.js'

const secondNs = 1_000_000_000n

/** Each removal takes the events that are older than ten seconds. */
const removals = {
  'a trim by time': (log: EventLog, now: bigint) =>
    log.trim('orders', { before: new Date(Number(now / 1_000_000n) - 10_000) }),
  'retention by age': (log: EventLog) => log.enforceRetention(),
}

/** The next write waits until `release` is called. */
function holdNextWrite(database: MemoryLevel) {
  // The types of abstract-level do not have the methods that a store implements.
  const methods = database as unknown as { _batch(...parameters: unknown[]): Promise<void> }
  const write = methods._batch.bind(database)
  const [begun, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  vi.spyOn(methods, '_batch').mockImplementationOnce(async (...parameters) => {
    begun.resolve()
    await released.promise
    await write(...parameters)
  })
  return { begun: begun.promise, release: released.resolve }
}

describe.each(Object.entries(removals))('%s', (_, remove) => {
  it.each(['in order', 'out of order'])(
    'keeps an event with an old id and a young time that reaches a topic %s meanwhile',
    async (order) => {
      // The write ends at each point of the removal in turn.
      for (let turns = 0; turns < 60; turns++) {
        const [database, clock] = [new MemoryLevel(), manualClock()]
        await using log = await EventLog.open(database, { clock, retentionIntervalMs: 1e12 })
        await log.setRetention('orders', { ageMs: 10_000 })
        await log.append('orders', 'old')
        if (order === 'out of order')
          await log.append('orders', 'late', { time: clock.now() - 100n * secondNs })
        const write = holdNextWrite(database)
        const appended = log.append('orders', 'young', { time: clock.now() + 30n * secondNs })
        await write.begun
        clock.advance(20_000)
        const removed = remove(log, clock.now())
        for (let turn = 0; turn < turns; turn++) await Promise.resolve()
        write.release()
        await Promise.all([appended, removed])
        const left = (await log.read('orders').toArray()).map((event) => event.text())
        expect({ turns, left }).toEqual({ turns, left: ['young'] })
      }
    },
  )
})
