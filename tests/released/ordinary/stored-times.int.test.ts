/** Events keep their times across an upgrade and a rollback. */
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import type { EventLog } from '@goethe/core'
import { logFeatures } from '@goethe/core/internal/format'
import { manualClock } from '@goethe/core/testing'
import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { copyLog } from '../../../packages/core/conformance/support.js'
import { appendShuffled, expectRightTimes } from '../../../packages/core/tests-support/late-log.js'
import { problemsOf } from '../../../packages/core/tests-support/problems.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { root } from '../../../scripts/support/run.ts'
import { type Goethe, loadLastRelease, today } from './versions.js'

let directory: string

beforeEach(async () => {
  const folder = await tempFolder()
  directory = join(folder.path, 'log')
  return () => folder[Symbol.asyncDispose]()
})

async function timesOf(log: EventLog, options?: { since: string }): Promise<[bigint, Date][]> {
  return (await log.read('*', options).toArray()).map(({ id, time }) => [id, time])
}

test.for(logFeatures.filter((feature) => !['times', 'early', 'compact'].includes(feature)))(
  'the events of the fixture with %s have the times of their ids',
  async (feature) => {
    await cp(join(root, 'packages/store/fixtures', feature, 'log'), directory, { recursive: true })
    await using log = await today.openLog(directory, { holdScheduled: true })
    const expected = (await timesOf(log)).map(([id]) => [id, new Date(Number(id / 1_000_000n))])
    expect(await timesOf(log)).toEqual(expected)
    expect(await timesOf(log, { since: '1970-01' })).toEqual(expected)
    expect(log.status().features).not.toContain('times')
  },
)

describe.skipIf(!hasLastRelease())('beside the last release', () => {
  let release: Goethe
  beforeAll(async () => void (release = await loadLastRelease()))

  test('it opens a log whose events are in order', async () => {
    const clock = manualClock()
    const log = await today.openLog(directory, { clock })
    for (const time of ['2026-01-01', '2026-01-01', undefined, 'now'])
      await log.append('scans', ['a', 'b'], { time })
    clock.set(clock.now() - 5_000_000_000n)
    await log.append('scans', 'after a step back of the clock')
    const expected = await timesOf(log, { since: '2019-05' })
    expect(log.status().features).not.toContain('times')
    await log.close()
    await using old = await release.openLog(directory)
    expect(await timesOf(old)).toEqual(expected)
  })

  test('it opens a log that was restored from an old backup', async () => {
    await using source = await today.openLog(`${directory}-source`)
    await source.append('scans', 'old', { time: '2019-05-03' })
    const log = await today.openLog(directory)
    await copyLog(source, log)
    await log.close()
    await using old = await release.openLog(directory)
    expect(await timesOf(old)).toEqual(await timesOf(source))
  })

  test('it opens a log with an event out of order, and its backup', async () => {
    const log = await today.openLog(directory)
    await log.append('scans', 'live')
    await log.append('scans', 'late', { time: '2019-05-03' })
    const expected = await timesOf(log)
    await using copy = await release.openLog(`${directory}-copy`)
    await copyLog(log, copy)
    await log.close()
    await using old = await release.openLog(directory)
    expect([await timesOf(old), await timesOf(copy)]).toEqual([expected, expected])
  })

  test('each release verifies the indexes of late events and keys that the other has left', async () => {
    for (const [round, goethe] of [release, today, today, release, today].entries()) {
      await using log = await goethe.openLog(directory)
      expect(log.status().indexBuildBlocks === undefined).toBe(round !== 3)
      await log.append('a', ['x', 'y'], { time: '2019-05-03', idempotencyKey: `${round}` })
      await expect.poll(() => log.status().indexBuildBlocks).toBeUndefined()
      expect(await problemsOf(log)).toEqual([])
    }
  })

  test('its lists are read beside compact ones, and then only a backup leads back', async () => {
    {
      await using old = await release.openLog(directory)
      await appendShuffled(old, 1024 + 100)
    }
    const log = await today.openLog(directory)
    await appendShuffled(log, 1024, { seed: 2 })
    await expect.poll(() => log.status().features).toContain('compact')
    await expectRightTimes(log)
    expect(await problemsOf(log)).toEqual([])
    await using copy = await release.openLog(`${directory}-copy`)
    await copyLog(log, copy)
    expect(await timesOf(copy, { since: '2019-05' })).toEqual(
      await timesOf(log, { since: '2019-05' }),
    )
    await log.close()
    await expect(release.openLog(directory)).rejects.toMatchObject({ code: 'GOETHE_FORMAT' })
  })

  test('its backfill stays for a day, and no trim of it is forgotten', async () => {
    const [clock, dayMs] = [manualClock(), 86_400_000]
    const options = { clock, retentionIntervalMs: 20 * dayMs }
    const after = async (goethe: Goethe, work: (log: EventLog) => Promise<unknown>) => {
      await using log = await goethe.openLog(directory, options)
      await work(log)
      return await log.describe('scans')
    }
    await after(release, async (log) => {
      await log.setRetention('scans', { ageMs: 30 * dayMs })
      for (const time of ['2019-05-03', undefined, undefined])
        await log.append('scans', 'a', { time })
    })
    const countAfter = async (ms: number): Promise<number> => {
      clock.advance(ms)
      return (await after(today, (log) => log.enforceRetention())).count
    }
    onTestFinished(today.silenceWarnings('GOETHE_EXPIRED_BACKFILL'))
    const counts = [await countAfter(2 * dayMs), await countAfter(dayMs - 1), await countAfter(2)]
    expect(counts).toEqual([3, 3, 2])
    expect((await after(release, (log) => log.trim('scans', { before: 3 }))).count).toBe(1)
    const { trimmedThrough } = await after(today, (log) => log.topics())
    expect(trimmedThrough).toEqual(new Date('2026-01-01T00:01Z'))
  })

  test('each upgrade after a rollback gives the day again, also if its first process only appends', async () => {
    const [clock, dayMs] = [manualClock(), 86_400_000]
    const open = (goethe: Goethe) =>
      goethe.openLog(directory, { clock, retentionIntervalMs: 20 * dayMs })
    const countAfter = async (ms: number): Promise<number> => {
      clock.advance(ms)
      await using log = await open(today)
      await log.enforceRetention()
      return (await log.describe('scans')).count
    }
    onTestFinished(today.silenceWarnings('GOETHE_EXPIRED_BACKFILL'))
    await (await open(today)).close()
    for (const appendsFirst of [false, true]) {
      {
        await using old = await open(release)
        await old.setRetention('scans', { ageMs: 30 * dayMs })
        await old.append('other', 'a')
        await old.append('scans', 'a', { time: '2019-05-03' })
      }
      clock.advance(2 * dayMs)
      if (appendsFirst) {
        await using log = await open(today)
        await log.append('other', 'a')
      }
      expect([await countAfter(0), await countAfter(dayMs - 1), await countAfter(2)]).toEqual([
        1, 1, 0,
      ])
    }
  })
})
