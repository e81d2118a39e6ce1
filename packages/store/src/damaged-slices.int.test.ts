/** A seek verifies each byte that it returns, although it reads only a slice of a large block. */
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { EventLog, type GoetheError } from '@goethe/core'
import { Block } from '@goethe/core/internal/format'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mergedBlocks, unmergedBlocks } from '../../core/src/level/plugins/merges/tuning.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { logDatabase } from './index.js'

// The store reads at once only while that is fast.
beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

const topic = 'readings'
const textOf = (sequence: number): string => `reading ${sequence};`.padEnd(100)
const sequences = Array.from({ length: 600 }, (_, at) => at + 1)

it.for([false, true])('a flipped bit costs only its slice (merged: %s)', async (isMerged) => {
  await using folder = await tempFolder()
  const clock = manualClock()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level, { clock, durability: 'os' })
  log.on('error', () => undefined)
  const { lastId } = await log.append('other', 'Faust')
  if (isMerged) {
    for (const at of sequences) {
      clock.set(lastId + BigInt(at * at))
      await log.append(topic, textOf(at))
    }
    // The log merges the blocks once enough others follow them.
    const length = mergedBlocks + unmergedBlocks
    await log.appendAll(
      Array.from({ length }, (_, at) => ({ topic: `other-${at % 2}`, payloads: '' })),
    )
    await vi.waitUntil(() => level.has(Buffer.from('!meta!merged')), 60_000)
  } else await log.append(topic, sequences.map(textOf))
  const stored = await log.read(topic).toArray()
  const [value, ...others] = await level
    .values({ gt: Buffer.from('!events!r'), lt: Buffer.from('!events!s') })
    .all()
  const block = Block.decode(topic, value!)
  expect([block.isMerged, others]).toEqual([isMerged, []])
  const path = join(folder.path, 'segments', '0000000001.segment')
  const bytes = readFileSync(path)
  const begin = bytes.indexOf(value!)
  const file = openSync(path, 'r+')
  using _ = { [Symbol.dispose]: () => closeSync(file) }
  const asked = [1, 41, 42, 300, 600]
  const failingAfterFlip = async (at: number): Promise<number[]> => {
    writeSync(file, Uint8Array.of(bytes[at]! ^ 1), 0, 1, at)
    const failing: number[] = []
    for (const sequence of asked) {
      const found = await log
        .seek(topic, stored[sequence - 1]!.id)
        .catch((error: GoetheError) => error.code)
      if (found === 'GOETHE_CORRUPT') failing.push(sequence)
      else expect(found).toEqual(stored[sequence - 1])
    }
    writeSync(file, bytes, at, 1, at)
    return failing
  }
  for (const [sequence, failing] of [
    [1, isMerged ? [1] : [1, 41]],
    [42, isMerged ? [41, 42] : [42]],
    [300, [300]],
    [600, [600]],
  ] as const) {
    const payloadAt = bytes.indexOf(textOf(sequence), begin)
    for (const at of [payloadAt - 1, payloadAt + 99])
      expect(await failingAfterFlip(at)).toEqual(failing)
  }
  // The index has the header, so no seek reads it.
  expect(await failingAfterFlip(begin + 1)).toEqual([])
  if (isMerged) expect(await failingAfterFlip(begin + block.payloadsAt - 1)).toEqual([600])
  for await (const ranges of log.read(topic, { from: 30, limit: 100 }).blocks())
    for (const { block: sent, from, to } of ranges)
      expect(Block.decode(topic, sent.bytes).slice(from, to)).toEqual(stored.slice(29, 129))
})
