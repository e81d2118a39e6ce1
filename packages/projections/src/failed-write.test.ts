import { EventLog, GoetheError } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { Projection, levelStore } from './index.js'

test('run rejects after a failed write of its log', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database)
  await log.append('sales', 'first')
  const store = levelStore(new MemoryLevel(), 'sales')
  await using sales = new Projection(log, 'sales', { store, apply: () => undefined })
  const running = sales.run().catch((error: unknown) => error)
  await sales.catchUp()
  vi.spyOn(database, 'batch').mockImplementation(() => {
    throw new Error('The disk is full')
  })
  await expect(log.append('sales', 'second')).rejects.toThrow('The disk is full')
  expect(await running).toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
})

test('run goes on if the failed write is that of another log', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('sales', 'first')
  const apply = vi
    .fn<() => Promise<void>>()
    .mockRejectedValueOnce(new GoetheError('GOETHE_WRITE_FAILED', 'A server has a full disk'))
  const store = levelStore(new MemoryLevel(), 'sales')
  const options = { store, apply, retryDelayMs: 1, onError: () => undefined }
  const sales = new Projection(log, 'sales', options)
  const running = sales.run()
  await expect.poll(() => apply.mock.calls.length).toBe(2)
  await sales.close()
  await running
})
