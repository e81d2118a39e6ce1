/** Reads all intact entries from the tables and logs of LevelDB, and finds out which parts are missing. */
import { type LevelEntry, entriesOfBatch } from '../leveldb/entries.js'
import { levelFilesIn } from '../leveldb/file-names.js'
import {
  type ListedTable,
  type Manifest,
  decodeManifest,
  manifestName,
} from '../leveldb/manifest.js'
import { recordsOf } from '../leveldb/records.js'
import { Table } from '../leveldb/table.js'
import type { Original } from './original.js'
import { leadingBlocks } from './leading-blocks.js'
import { correctRecords } from './log-records.js'
import type { Versions } from './versions.js'

/** A lost part of a table. Its keys were between `from` and `to`; undefined means no bound. */
export interface TableHole {
  readonly file: string
  /** Files with a lower age have the later versions of a key. */
  readonly age: number
  readonly from: Buffer | undefined
  readonly to: Buffer | undefined
}

export interface LevelLosses {
  readonly holes: TableHole[]
  /** Logs that have lost whole writes. */
  readonly logs: string[]
  /** False without an intact MANIFEST: then nothing tells whether a file is missing. */
  readonly isListed: boolean
}

/** The age of the logs, which are newer than all tables. */
const ofLogs = -Number.MAX_SAFE_INTEGER

/** A store with segments deletes the logs of LevelDB after a crash, so `needsLogs` is false for it. */
export async function readLevelFiles(
  original: Original,
  versions: Versions,
  needsLogs: boolean,
): Promise<LevelLosses> {
  const found = await levelFilesIn(original.pinnedPathOf())
  const names = new Map(found.tables.map(({ number, name }) => [number, name]))
  const manifest = await readManifest(original, found)
  const losses: LevelLosses = { holes: [], logs: [], isListed: manifest !== undefined }
  const add = async (entries: readonly LevelEntry[], age: number): Promise<void> => {
    for (const { key, value, sequence } of entries) {
      await versions.change(key, value?.length ?? 0, (known) => {
        const found = { value, sequence, age }
        const isLater = sequence > (known.level?.sequence ?? -1)
        const earlier = isLater ? known.level : found
        if (isLater) known.level = found
        if (earlier?.value && earlier.sequence > (known.earlierInLevel?.sequence ?? -1))
          known.earlierInLevel = earlier
      })
    }
  }
  for (const number of (manifest?.tables ?? names).keys()) {
    const file = names.get(number) ?? nameOf(number, 'ldb')
    const listed = manifest?.tables.get(number)
    // On level 0, later tables have higher numbers.
    const age = listed === undefined ? 0 : listed.level || -number
    for await (const part of partsOfTable(original, file, listed)) {
      if (Array.isArray(part)) await add(part, age)
      else losses.holes.push({ file, age: listed === undefined ? ofLogs : age, ...part })
    }
    await versions.flush()
  }
  const firstLog = manifest?.firstLog ?? 0
  const logs = found.logs.filter(({ number }) => number >= firstLog)
  if (firstLog > 0 && logs[0]?.number !== firstLog) {
    losses.logs.push(nameOf(firstLog, 'log'))
    if (needsLogs) original.noteDamage(nameOf(firstLog, 'log'), 'It is missing')
  }
  for (const { name } of logs) {
    const file = (await original.readAll(name))!
    for (const offset of correctRecords(file))
      original.noteDamage(name, `The record at offset ${offset} has a flipped bit`)
    for (const record of recordsOf(file)) {
      if (record.type === 'intact') await add(entriesOfBatch(record.bytes), ofLogs)
      else if (!losses.logs.includes(name)) {
        losses.logs.push(name)
        const what = record.type === 'torn' ? 'cut off' : 'damaged'
        original.noteDamage(name, `The record at offset ${record.offset} is ${what}`)
      }
    }
  }
  await versions.flush()
  return losses
}

/** Resolves with undefined unless the MANIFEST is whole. */
async function readManifest(
  original: Original,
  { logs, tables }: Awaited<ReturnType<typeof levelFilesIn>>,
): Promise<Manifest | undefined> {
  const present = (await original.list('.')).filter((name) => /^MANIFEST-\d+$/.test(name))
  const current = await original.readAll('CURRENT')
  let name = current && manifestName(current)
  if (name === undefined || (present.length > 0 && !present.includes(name))) {
    original.noteDamage('CURRENT', current ? 'It names no MANIFEST that exists' : 'It is missing')
    if (present.length !== 1) return undefined
    name = present[0]!
  }
  const file = await original.readAll(name)
  const manifest = file && decodeManifest(file)
  if (manifest?.firstLog === undefined || manifest.damagedAt !== undefined) {
    original.noteDamage(name, file ? 'It is damaged' : 'It is missing')
    return undefined
  }
  // A MANIFEST that has lost its end names files that are gone, and not those that have replaced them.
  const numbers = new Set([...logs, ...tables].map(({ number }) => number))
  const gone = [manifest.firstLog, ...manifest.tables.keys()].filter((one) => !numbers.has(one))
  const unlisted = tables.filter(({ number }) => !manifest.tables.has(number))
  if (!gone.some((one) => unlisted.some(({ number }) => number > one))) return manifest
  original.noteDamage(name, 'It does not name the files that exist')
  return undefined
}

/** Yields the entries of each intact block, and the bounds of the others. */
async function* partsOfTable(
  original: Original,
  name: string,
  listed: ListedTable | undefined,
): AsyncGenerator<LevelEntry[] | Pick<TableHole, 'from' | 'to'>, void, undefined> {
  const { smallest, largest, bytes } = listed ?? {}
  const file = (await original.readAll(name))?.subarray(0, bytes)
  if (file === undefined) {
    original.noteDamage(name, 'It is missing')
    return yield { from: smallest, to: largest }
  }
  const table = new Table(file)
  for (const block of table.blocks()) {
    if (block.isIntact) {
      if (block.hasEntries) yield table.entries(block)
    } else if (block.length < file.length) {
      original.noteDamage(name, `The block at offset ${block.offset} is damaged`)
      // Copies, because the bounds may be views of the whole file.
      const [from, to] = [block.from ?? smallest, block.to ?? largest].map(
        (key) => key && Buffer.from(key),
      )
      if (block.hasEntries) yield { from, to }
    } else {
      original.noteDamage(name, 'Its end is damaged or cut off')
      const rest = yield* leadingBlocks(file)
      if (rest !== undefined) yield { from: rest.lastKey ?? smallest, to: largest }
    }
  }
  for (const { offset } of table.corrected)
    original.noteDamage(name, `A bit at offset ${offset} has flipped`)
}

function nameOf(number: number, suffix: string): string {
  return `${String(number).padStart(6, '0')}.${suffix}`
}
