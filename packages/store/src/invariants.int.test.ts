/** A defect that would lose or hide data stops at an assertion. */
import { existsSync } from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { segmentsIn, synced, tiny } from '../tests-support/stored-files.js'
import { RunWriter } from './event-index/run-writer.js'
import { postingWords } from './format/posting.js'
import { SegmentLevel } from './index.js'
import { Segment } from './segments/segment.js'
import { Checkpoints } from './upkeep/checkpoints.js'

afterEach(() => void vi.restoreAllMocks())

const broken = /Broken invariant/

it('a write that does not lie where its pointers lead is not acknowledged', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path)
  await level.open()
  vi.spyOn(Segment.prototype, 'append').mockResolvedValueOnce()
  await expect(level.put('play', 'Faust', synced)).rejects.toThrow(broken)
})

it('no segment is freed before a checkpoint has passed it', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  vi.spyOn(Checkpoints.prototype, 'make').mockResolvedValue()
  // The background job and the closing meet the assertion too.
  vi.spyOn(process, 'emitWarning').mockReturnValue()
  for (const key of ['a', 'b']) await level.put(key, 'x'.repeat(9000))
  const [first] = segmentsIn(folder.path)
  await level.del('a')
  await expect(level.freeSpace()).rejects.toThrow(broken)
  expect(existsSync(first!)).toBe(true)
})

it.for([
  [6, 9],
  [7, 4],
])('a run takes no posting with label %i and id %i behind one with 7 and 5', ([label, id]) => {
  const posting = (...words: number[]) =>
    Uint32Array.from({ length: postingWords }, (_, at) => words[at] ?? 0)
  const writer = new RunWriter(-1, 2)
  writer.add(posting(7, 5), 0)
  expect(() => writer.add(posting(label!, id!), 0)).toThrow(broken)
})

it('a snapshot for a bucket that is closed twice leaves the segments of another one', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  for (const key of ['a', 'b']) await level.put(key, 'x'.repeat(9000))
  const [first] = segmentsIn(folder.path)
  const position = level.uploadPosition()
  const [one, other] = await Promise.all([position.snapshot(), position.snapshot()])
  await one.close()
  await one.close()
  await level.del('a')
  await level.freeSpace()
  expect(existsSync(first!)).toBe(true)
  await other.close()
})
