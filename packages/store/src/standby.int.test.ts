import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { expect, onTestFinished, test } from 'vitest'
import { openLog } from './index.js'

test('a standby with scheduled events takes further backups after its erasures', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'goethe-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true, maxRetries: 3 }))
  await using log = await openLog(join(folder, 'log'))
  await using standby = await openLog(join(folder, 'standby'), { holdScheduled: true })
  await log.schedule('orders', 'due', { key: 'due', delayMs: 86_400_000 })
  let since: string | undefined
  for (const isRedacted of [false, false, true, false]) {
    await log.append('orders', { type: 'Placed', data: 1 })
    const frames: Uint8Array[] = []
    since = (await log.exportTo((frame) => frames.push(frame), { since })).point
    await standby.importFrom(Readable.from(frames))
    if (isRedacted)
      await standby.redact('orders', {
        match: { types: ['Placed'] },
        reason: 'asked',
        keepTags: [],
      })
    await standby.waitForErasure()
    expect(await standby.history()).toEqual(await log.history())
  }
})
