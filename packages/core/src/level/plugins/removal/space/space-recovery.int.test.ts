import { randomFillSync } from 'node:crypto'
import { readFileSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { beforeEach, expect, it } from 'vitest'
import { copyAtOnce } from '../../../../../tests-support/copy-at-once.js'
import { type TempFolder, tempFolder } from '../../../../../tests-support/temp-folder.js'
import { EventLog } from '../../../../index.js'
import { type ManualClock, manualClock } from '../../../../testing.js'

const mebibyte = 1024 * 1024

let folder: TempFolder
let directory: string
let clock: ManualClock
beforeEach(async () => {
  folder = await tempFolder()
  directory = join(folder.path, 'log')
  clock = manualClock()
  return () => folder[Symbol.asyncDispose]()
})

/** LevelDB does not compact by itself what is smaller than its write buffer. */
const open = (path = directory): Promise<EventLog> =>
  EventLog.open(new ClassicLevel(path, { writeBufferSize: 64 * mebibyte }), {
    durability: 'os',
    clock,
  })

/** Reopens the log, so that LevelDB moves the write-ahead log to a table. */
async function reopen(log: EventLog): Promise<EventLog> {
  await log.close()
  return open()
}

async function fill(log: EventLog, topic: string, mebibytes: number): Promise<void> {
  for (let count = 0; count < mebibytes; count++) {
    const payloads = Array.from({ length: 16 }, () => randomFillSync(new Uint8Array(mebibyte / 16)))
    await log.append(topic, payloads)
  }
}

/** LevelDB may remove files at any time. */
const files = (path = directory): string[] =>
  readdirSync(path).flatMap((name) =>
    statSync(join(path, name), { throwIfNoEntry: false })?.isFile() ? [join(path, name)] : [],
  )

const sizeOf = (path = directory): number =>
  files(path).reduce(
    (sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0),
    0,
  ) / mebibyte

const hasText = (text: string): boolean =>
  files().some((file) => {
    try {
      return readFileSync(file).includes(text)
    } catch {
      return false
    }
  })

it('the disk space of trimmed events is given back, and the others stay', async () => {
  let log = await open()
  await fill(log, 'orders', 24)
  await fill(log, 'mails', 4)
  const { lastSequence } = await log.append('orders', new Uint8Array(1))
  log = await reopen(log)
  await log.trim('orders', { before: lastSequence })
  expect(sizeOf()).toBeGreaterThan(24)
  clock.advance(1000)
  await expect.poll(() => sizeOf()).toBeLessThan(8)
  expect((await log.describe('mails')).count).toBe(64)
  expect((await log.read('*').toArray()).length).toBe(65)
  await log.close()
})

it('no byte of a deleted topic is left in the files, among other topics', async () => {
  const log = await open()
  const secret = 'my heart is heavy'
  await log.append('a', new Uint8Array(100))
  await log.append('gretchen', new TextEncoder().encode(secret))
  await log.append('z', new Uint8Array(100))
  expect(hasText(secret)).toBe(true)
  await log.deleteTopic('gretchen')
  clock.advance(1000)
  await expect.poll(() => hasText(secret)).toBe(false)
  await log.close()
})

it('a log that closes at once erases deleted topics before', async () => {
  const log = await open()
  const secret = 'my peace is gone'
  await log.append('gretchen', new TextEncoder().encode(secret))
  await log.deleteTopic('gretchen')
  await log.close()
  expect(hasText(secret)).toBe(false)
})

it('what was removed before a crash is found a minute after the log is opened', async () => {
  let log = await open()
  await fill(log, 'deleted', 12)
  await fill(log, 'kept', 2)
  await fill(log, 'trimmed', 12)
  log = await reopen(log)
  await log.trim('trimmed', { before: 190 })
  await log.deleteTopic('deleted')
  const copy = join(folder.path, 'copy')
  await copyAtOnce(directory, copy)
  await log.close()
  const again = await open(copy)
  expect(sizeOf(copy)).toBeGreaterThan(24)
  clock.advance(60_000)
  await expect.poll(() => sizeOf(copy)).toBeLessThan(8)
  expect((await again.describe('kept')).count).toBe(32)
  expect((await again.describe('trimmed')).count).toBe(3)
  await again.close()
})

it.for([false, true])(
  'short topics give their space back together (reopened: %s)',
  async (reopens) => {
    let log = await open()
    const topics = 'abcdef'.split('')
    for (const topic of [...topics, 'c-kept']) await fill(log, topic, 2)
    log = await reopen(log)
    // The search for leftovers must not do the work.
    clock.advance(60_000)
    await log.read('*').toArray()
    for (const topic of topics) await log.trim(topic, { before: 33 })
    if (reopens) log = await reopen(log)
    const sizeLater = (): number => {
      clock.advance(60_000)
      return sizeOf()
    }
    await expect.poll(sizeLater).toBeLessThan(6)
    expect(await log.read('*').toArray()).toHaveLength(32)
    await log.close()
  },
)
