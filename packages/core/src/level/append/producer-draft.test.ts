import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../event-log.js'

it('forgetEarlier leaves one receipt, and a late copy of an earlier append is refused', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const append = (sequence: number) =>
    log.append('orders', 'Faust', { producer: { id: 'till', sequence, forgetEarlier: true } })
  await append(1)
  await append(2)
  await expect(append(1)).rejects.toMatchObject({
    code: 'GOETHE_PRODUCER_SEQUENCE',
    details: { expectedSequence: 3 },
  })
  expect(await append(2)).toMatchObject({ firstSequence: 2, repeated: true })
})
