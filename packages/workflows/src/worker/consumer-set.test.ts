import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { workflows } from '../index.js'

const definitions = { greet: (): string => 'hello' }

test('after a failed write, the worker tells onError once, and ended rejects', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database)
  const onError = vi.fn<(error: unknown) => void>()
  const worker = await workflows(log, definitions, { watch: ['orders'], onError }).work()
  await worker.idle()
  vi.spyOn(database, 'batch').mockImplementation(() => {
    throw new Error('The disk is full')
  })
  await expect(log.append('other', 'x')).rejects.toThrow('The disk is full')
  const failure = { cause: expect.objectContaining({ code: 'GOETHE_WRITE_FAILED' }) }
  await expect(worker.ended).rejects.toMatchObject(failure)
  expect(onError.mock.calls).toMatchObject([[failure]])
})

test.each(['worker', 'log'] as const)('ended resolves when the %s closes', async (closed) => {
  await using log = await EventLog.open(new MemoryLevel())
  const worker = await workflows(log, definitions).work()
  await worker.idle()
  await { worker, log }[closed].close()
  await expect(worker.ended).resolves.toBeUndefined()
})
