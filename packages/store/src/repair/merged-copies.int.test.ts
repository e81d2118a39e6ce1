import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { EventLog as Log } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterAll, beforeEach, expect, it, vi } from 'vitest'
import { copyRunning } from '../../../core/tests-support/copy-running.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { tuningFiles } from '../../../core/tests-support/tuning-files.js'

vi.resetModules()
for (const file of tuningFiles)
  vi.doMock(file, async (original) => ({
    ...(await original<object>()),
    mergedBlocks: 40,
    mergedBlocksMax: 40,
    unmergedBlocks: 1,
  }))
const { EventLog } = await import('@goethe/core')
const { repairLog } = await import('../index.js')
const { contentOf, databaseAt, filesIn, spoil } =
  await import('../../tests-support/repair-sample.js')
afterAll(() => {
  for (const file of tuningFiles) vi.doUnmock(file)
  vi.resetModules()
})

let at: (name: string) => string

beforeEach(async () => {
  const folder = await tempFolder()
  at = (name) => join(folder.path, name)
  return () => folder[Symbol.asyncDispose]()
})

type Edit = (log: Log) => Promise<unknown>

const redact: Edit = (log) =>
  log.redact('odd', { match: { tags: ['n:3'] }, reason: 'asked', keepTags: [] })

/**
 * Leaves a log in `damaged`, as a kill does. Ten events are in a table, `before` follows, then a merge, and then `after`.
 * Resolves with the content of the log.
 */
async function writeMerged({ before, after }: { before?: Edit; after?: Edit } = {}) {
  const clock = manualClock()
  const append = (log: Log, n: number) =>
    log.append(n % 2 === 0 ? 'even' : 'odd', { tags: [`n:${n}`], data: `event ${n}.` })
  {
    await using log = await EventLog.open(databaseAt(at('open'), 'segments'), { clock })
    for (let n = 0; n < 10; n++) await append(log, n)
    await before?.(log)
    await log.waitForErasure()
  }
  {
    const database = databaseAt(at('open'), 'segments')
    await using log = await EventLog.open(database, { clock })
    // An open snapshot keeps the old bytes in the files.
    await using _ = database.snapshot()
    const merged = new Promise<void>((resolve) => {
      database.on('write', (operations: { key: Uint8Array }[]) => {
        if (operations.some(({ key }) => Buffer.from(key).includes('!merged'))) resolve()
      })
    })
    for (let n = 10; n < 60; n++) await append(log, n)
    await merged
    await after?.(log)
    copyRunning(at('open'), at('damaged'))
  }
  return contentOf(at('open'), 'segments')
}

/** Damages the last copy of an event in the segments, which is that in the merged block. */
async function repairAt(text: string) {
  spoil(at('damaged'), /segment$/, text)
  const { lost, damage } = await repairLog(at('damaged'), { to: at('new') })
  expect(damage).toMatchObject([{ message: expect.stringContaining('The value at offset') }])
  return { lost, ...(await contentOf(at('new'), 'segments')) }
}

const filesWith = (name: string, text: string): string[] =>
  filesIn(at(name)).filter((file) => readFileSync(join(at(name), file)).includes(text))

it('a damaged merged block is made again from its small blocks', async () => {
  const { events } = await writeMerged()
  expect(await repairAt('event 21.')).toMatchObject({ lost: [], events })
})

it('a merged block is made again without the events that were trimmed from it', async () => {
  const { events } = await writeMerged({ after: (log) => log.trim('odd', { before: 3 }) })
  expect(await repairAt('event 21.')).toMatchObject({ lost: [], events })
  expect(filesWith('new', 'event 3.')).toEqual([])
})

it('a merged block is made again from a table, with a redaction from before the merge', async () => {
  const { events } = await writeMerged({ before: redact })
  expect(await repairAt('event 21.')).toMatchObject({ lost: [], events })
  expect(filesWith('new', 'event 3.')).toEqual([])
})

it('a merged block is made again without the events of a deleted topic of its name', async () => {
  const { events } = await writeMerged({ before: (log) => log.deleteTopic('odd') })
  expect(await repairAt('event 21.')).toMatchObject({ lost: [], events })
  expect(filesWith('new', 'event 3.')).toEqual([])
})

it('a merged block is made again from a table that also has the merge', async () => {
  const { events } = await writeMerged({ before: redact })
  rmSync(at('damaged'), { recursive: true })
  copyRunning(at('open'), at('damaged'))
  expect(await repairAt('event 21.')).toMatchObject({ lost: [], events })
})

it('copies from before a redaction do not replace a damaged merged block', async () => {
  await writeMerged({ after: redact })
  expect(filesWith('damaged', 'event 3.')).not.toEqual([])
  expect((await repairAt('event 21.')).lost).toMatchObject([{ topic: 'odd', firstSequence: 1 }])
  expect(filesWith('new', 'event 3.')).toEqual([])
})
