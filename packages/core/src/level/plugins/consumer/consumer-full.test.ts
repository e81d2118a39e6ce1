import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../../index.js'
import { inFlightEventsMax } from '../../../contract/limits.js'
import { iterate, nextOf } from '../../../../conformance/support.js'

it('a consumer whose instances hold too many events says so, and goes on once some are settled', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('plays', Array<Uint8Array>(inFlightEventsMax + 1).fill(Uint8Array.of(1)))
  const full: unknown[] = []
  log.on('consumerFull', (told) => full.push(told))
  const options = { maxInFlight: inFlightEventsMax }
  const first = iterate(log.consumer('plays', 'stage', options))
  const second = iterate(log.consumer('plays', 'stage', options))
  const held = await nextOf(first)
  for (let count = 1; count < inFlightEventsMax; count++)
    await nextOf(count % 2 === 0 ? first : second)
  expect(full).toEqual([])
  const next = nextOf(second)
  await log.append('others', Uint8Array.of(1))
  expect(full).toEqual([{ topic: 'plays', consumer: 'stage', held: inFlightEventsMax, retries: 0 }])
  await held.ack()
  expect((await next).event.sequence).toBe(inFlightEventsMax + 1)
})
