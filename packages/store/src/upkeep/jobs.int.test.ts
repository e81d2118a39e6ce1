import { once } from 'node:events'
import { EventLog } from '@goethe/core'
import { BackgroundJob } from '@goethe/core/internal/level'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { tiny } from '../../tests-support/stored-files.js'
import { RunWriter } from '../event-index/run-writer.js'
import { SegmentLevel, logDatabase } from '../index.js'
import { Segment } from '../segments/segment.js'
import { Checkpoints } from './checkpoints.js'
import { Reclaim } from './reclaim.js'

afterEach(() => void vi.restoreAllMocks())

const failure = new Error('EIO')
const textOf = (path: string, work: string) =>
  `The store in ${path} could not ${work}, and will try again: EIO`

/** Returns a function that lists the warnings so far. */
function catchWarnings() {
  const { mock } = vi.spyOn(process, 'emitWarning').mockReturnValue()
  return () => mock.calls.map(([text]) => text)
}

it('warns that a job has failed, and runs it again', async () => {
  await using folder = await tempFolder()
  const step = vi.spyOn(Reclaim.prototype, 'step').mockRejectedValue(failure)
  const planned = vi.spyOn(BackgroundJob.prototype, 'beginIn')
  const warned = once(process, 'warning')
  await using level = new SegmentLevel(folder.path)
  await level.open()
  expect(await warned).toMatchObject([
    { code: 'GOETHE_UPKEEP_FAILED', message: textOf(level.directory.path, 'free space') },
  ])
  expect(planned).toHaveBeenCalledWith(2000)
  step.mockRestore()
})

it('warns if the last checkpoint fails, and keeps all writes', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path)
  await level.put('play', 'Faust')
  const { path } = level.directory
  const warnings = catchWarnings()
  vi.spyOn(Checkpoints.prototype, 'make').mockRejectedValueOnce(failure)
  await level.close()
  expect(warnings()).toEqual([textOf(path, 'make a checkpoint')])
  await level.open()
  expect(await level.get('play')).toBe('Faust')
})

it('warns once while checkpoints cannot write the event index', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level)
  const warnings = catchWarnings()
  const finish = vi.spyOn(RunWriter.prototype, 'finish')
  for (const fails of [true, true, false, true]) {
    if (fails) finish.mockRejectedValueOnce(failure)
    await log.append('orders', 'Faust')
    await level.compactRange('~', '~', { keyEncoding: 'utf8', erases: false })
  }
  const text = textOf(level.directory.path, 'write the event index')
  expect(warnings()).toEqual([text, text])
})

it('warns if it cannot delete a freed segment', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  for (const key of ['a', 'b']) await level.put(key, 'x'.repeat(9000))
  const warnings = catchWarnings()
  vi.spyOn(Segment.prototype, 'close').mockRejectedValueOnce(failure)
  await level.del('a')
  await level.freeSpace()
  expect(warnings()).toEqual([textOf(level.directory.path, 'delete a segment')])
})
