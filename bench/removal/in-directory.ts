/** The turns that remove events from a copy of a directory. */
import { readFile, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { EventLog } from '@goethe/core'
import type { Packages } from '../src/earlier-version'
import { cpuMsSince } from '../src/measure'
import { backgroundWork } from '../src/rest'
import { diskTraffic } from '../src/process-usage'
import type { Run, Sample } from '../src/scenario'
import { copyStore, diskBytes } from '../src/store-files'
import { elapsed, msOf, onDisk, readAfterwards, sampleOf } from './figures'
import { inLog } from './goethe'
import type { Row } from './rows'
import { inSqlite } from './sqlite'
import { type Stock, directoryOf } from './stocks'
import { Trail } from './trail'
import type { TrailStore } from './trail-store'

export const longestWait = 'longest wait ms'

export interface Setting {
  stock: Stock
  hasCursors?: boolean
  /** How long the log stays open after the removal, at least. */
  lingerMs?: number
}

/** The log begins its compactions a second after a removal. */
const afterwardsMs = 3000
const aloneMs = 1000

export async function removeFromLog(
  run: Run,
  packages: Packages,
  row: Row,
  setting: Setting,
): Promise<Sample> {
  const trail = new Trail(run.scale, setting.stock)
  const store = inLog(await openCopy(run, packages, setting.stock), trail)
  if (setting.hasCursors) await store.addCursors()
  if (!setting.stock.isFresh) await backgroundWork()
  return measure(run, store, trail, row, async () => {
    await sleep(setting.lingerMs ?? afterwardsMs / 2)
    await backgroundWork()
  })
}

export async function removeFromSqlite(run: Run, row: Row, setting: Setting): Promise<Sample> {
  await copyStore(directoryOf(run.data, setting.stock, 'sqlite'), run.directory)
  const trail = new Trail(run.scale, setting.stock)
  const store = inSqlite(run.directory, 'fsync', trail)
  if (setting.hasCursors) await store.addCursors()
  await store.finishErasure()
  return measure(run, store, trail, row, () => store.finishErasure())
}

/** One writer appends to another topic: alone, during the removal, and during the background work that follows. */
export async function appendBeside(
  run: Run,
  packages: Packages,
  row: Row,
  stock: Stock,
): Promise<Sample> {
  const trail = new Trail(run.scale, stock)
  const log = await openCopy(run, packages, stock)
  const store = inLog(log, trail)
  await appendUntil(log, sleep(aloneMs))
  const alone = await appendUntil(log, sleep(aloneMs))
  const during = await appendUntil(log, row.remove(store, trail))
  const afterwards = await appendUntil(log, sleep(afterwardsMs))
  await readAfterwards(store, trail, row)
  await store.close()
  const metrics = {
    'appends/s alone': alone.rate,
    'longest wait alone ms': alone.longestMs,
    [longestWait]: Math.max(during.longestMs, afterwards.longestMs),
    [elapsed]: during.ms,
  }
  return { rate: during.rate, metrics }
}

async function openCopy(run: Run, packages: Packages, stock: Stock): Promise<EventLog> {
  await copyStore(directoryOf(run.data, stock, 'log'), run.directory)
  const { openLog } = await packages.store()
  return openLog(run.directory, { durability: 'fsync' })
}

async function measure(
  { directory }: Run,
  store: TrailStore,
  trail: Trail,
  row: Row,
  rest: () => Promise<unknown>,
): Promise<Sample> {
  globalThis.gc?.()
  const [cpuBefore, bytesBefore] = [process.cpuUsage(), diskTraffic('write')]
  const elapsedMs = await msOf(() => row.remove(store, trail))
  await rest()
  const [cpuMs, bytes] = [cpuMsSince(cpuBefore), diskTraffic('write') - bytesBefore]
  const reads = await readAfterwards(store, trail, row)
  await store.close()
  if (row.erases !== undefined) await mustLack(directory, row.erases)
  return sampleOf(trail, row, cpuMs, {
    [elapsed]: elapsedMs,
    'MB written': bytes / 1e6,
    [onDisk]: (await diskBytes(directory)) / 1e6,
    ...reads,
  })
}

async function appendUntil(log: EventLog, end: Promise<unknown>) {
  const start = performance.now()
  let [isOver, count, longestMs] = [false, 0, 0]
  const append = async (): Promise<void> => {
    for (; !isOver; count++)
      longestMs = Math.max(longestMs, await msOf(() => log.append('live', 'A small event')))
  }
  await Promise.all([end.finally(() => (isOver = true)), append()])
  const ms = performance.now() - start
  return { rate: (count / ms) * 1000, longestMs, ms }
}

async function mustLack(directory: string, text: string): Promise<void> {
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    if (entry.isFile() && (await readFile(join(entry.parentPath, entry.name))).includes(text))
      throw new Error(`The file ${entry.name} still has ${text}`)
  }
}
