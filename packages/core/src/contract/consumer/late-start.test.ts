import { MemoryLevel } from 'memory-level'
import { expect, it, onTestFinished, vi } from 'vitest'
import { EventLog } from '../../index.js'

it('a consumer with a future start does not wait if another instance inherits its position meanwhile', async () => {
  const log = await EventLog.open(new MemoryLevel())
  onTestFinished(() => log.close())
  const first = log.consumer('orders', 'billing')
  await log.append('orders', 'first')
  for await (const delivery of first) {
    await delivery.ack()
    break
  }
  await first.close()
  const onWarning = vi.fn<(message: string) => void>()
  const options = { from: new Date('2100-01-01'), inheritProgress: true, onWarning }
  const open = () => log.consumer(['orders', 'refunds'], 'billing', options)
  const cursors = await log.cursors()
  const listing = vi.spyOn(log, 'cursors').mockImplementationOnce(async () => {
    await open().idle()
    return cursors
  })
  await open().idle()
  expect(listing).toHaveBeenCalled()
  expect(onWarning).not.toHaveBeenCalled()
})
