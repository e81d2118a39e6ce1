// Isolated: it emits `beforeExit`, and counts the listeners of the process.
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { openLog } from '../open-log.js'

it('applies the retention before the exit, once, and only in a log that has appended', async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'goethe-'))
  const listeners = process.listenerCount('beforeExit')
  {
    await using log = await openLog(folder.path, { retentionIntervalMs: 2 ** 31 - 1 })
    await log.setRetention('results', { count: 1 })
    await log.append('results', ['a', 'b', 'c'])
  }
  {
    await using log = await openLog(folder.path)
    process.emit('beforeExit', 0)
    expect(await log.describe('results')).toMatchObject({ count: 3 })
  }
  await using log = await openLog(folder.path)
  await log.append('results', 'd')
  process.emit('beforeExit', 0)
  await vi.waitFor(async () => expect(await log.describe('results')).toMatchObject({ count: 1 }))
  expect(process.listenerCount('beforeExit')).toBe(listeners)
})
