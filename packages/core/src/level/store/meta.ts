/**
 * The log's metadata: its format, its id, its time index, its retention time, its upgrade, an import in progress, and how far
 * small blocks were merged.
 *
 * The log's *history* is the series of its changes. It consists of named *spans*, and a *point* names one state in it.
 */
import { GoetheError, damageError } from '../../contract/errors.js'
import { isKnownFormat } from '../../contract/format/features.js'
import { type MarkedRange, readMarked, writeMarked } from '../../contract/format/marked-ranges.js'
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import {
  type StoredRetentionTime,
  readRetentionTime,
  writeRetentionTime,
} from '../../contract/format/retention-time-record.js'
import type { DatabaseSnapshot } from './database.js'
import type { Store, StoreOperation } from './store.js'
import { reading } from './stored-entry.js'

export interface TimeIndexMeta {
  intervalMs: number
  /** False while the time index is being rebuilt. */
  complete: boolean
}

/** The export from which this log was restored, and how far the import has come. */
export interface ImportMeta {
  /** The exported log. */
  logId: string
  /** The last id of the export, or of the part of it that has been imported so far. */
  throughId: bigint
  complete: boolean
  /**
   * The name of the last span of the history that an import has written; empty if none has. Undefined after an import
   * by an earlier version.
   */
  spanName: string | undefined
  /** The point of an export whose incomplete import has removed or redacted events. No older export can complete it. */
  goal: string | undefined
  /** Imports have stored placeholders for these events, which damage had destroyed. */
  marked: readonly MarkedRange[]
}

/** Since when retention counts ages from the times of events. */
export interface UpgradeMeta {
  /** 0 if it always has. */
  at: bigint
  /** The name of the last span that release 0.14 had written by then, or else empty. */
  spanName: string
}

export interface LogMeta {
  format: number
  logId: string
  index: TimeIndexMeta
  import: ImportMeta | undefined
  /** Undefined unless the clock was wrong, the log did not trust it, or the log was restored. */
  time: StoredRetentionTime | undefined
  /** Undefined until this release has written to the log. */
  upgrade: UpgradeMeta | undefined
  /** The blocks up to this id were merged if they were small. */
  mergedThroughId: bigint
}

export const noUpgrade: UpgradeMeta = { at: 0n, spanName: '' }

declare const crypto: { getRandomValues(bytes: Uint8Array): Uint8Array }

/** A random UUID (version 4, RFC 9562). */
export function randomLogId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  bytes[6] = (bytes[6]! & 0x0f) | 0x40
  bytes[8] = (bytes[8]! & 0x3f) | 0x80
  return bytes.toHex().replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
}

/**
 * Reads the log's meta entries; undefined for an empty store. Rejects with GOETHE_FORMAT if another
 * version wrote an unknown format, and with GOETHE_CORRUPT if there are events but no meta entries.
 */
export async function readMeta(store: Store): Promise<LogMeta | undefined> {
  const { meta, commits } = store.keyspaces
  const [format, log, index, imported, time, ages, merged] = await store.getMany(
    ['format', 'log', 'index', 'import', 'time', 'ages', 'merged'].map((name) => meta.key(name)),
  )
  if (format === undefined) {
    if ((await store.first(commits.range())) === undefined) return undefined
    throw damageError('The store contains events, but the entry with their format is missing')
  }
  const version = readFormat(store, format)
  if (!isKnownFormat(version)) {
    throw new GoetheError(
      'GOETHE_FORMAT',
      `The store has format ${version}, with a feature that this version of Goethe does not know: ` +
        'use a newer version',
    )
  }
  if (log === undefined || index === undefined) {
    throw damageError('An entry that describes the log is missing')
  }
  const indexReader = readMetaEntry(store, 'index', index)
  return {
    format: version,
    logId: readMetaEntry(store, 'log', log).text(),
    index: { intervalMs: indexReader.number(), complete: indexReader.number() === 1 },
    import: imported && decodeImport(store, imported),
    time: time && readRetentionTime(readMetaEntry(store, 'time', time)),
    upgrade: ages && readUpgrade(readMetaEntry(store, 'ages', ages)),
    mergedThroughId: merged === undefined ? 0n : readMetaEntry(store, 'merged', merged).id(),
  }
}

/** Creates the meta entries of a new log. */
export function newMetaOperations(store: Store, meta: LogMeta): StoreOperation[] {
  return [
    formatOperation(store, meta.format),
    put(store, 'log', new RecordWriter().text(meta.logId)),
    timeIndexMetaOperation(store, meta.index),
    lettersNotedOperation(store),
    upgradeOperation(store, noUpgrade),
  ]
}

/** Says that the log has a note of each topic with dead letters. */
export function lettersNotedOperation(store: Store): StoreOperation {
  return put(store, 'letters', new RecordWriter())
}

export function formatOperation(store: Store, version: number): StoreOperation {
  return put(store, 'format', new RecordWriter().number(version))
}

/** Reads the value of the format entry. */
export function readFormat(store: Store, value: Uint8Array): number {
  return readMetaEntry(store, 'format', value).number()
}

export function timeIndexMetaOperation(store: Store, index: TimeIndexMeta): StoreOperation {
  const writer = new RecordWriter().number(index.intervalMs).number(index.complete ? 1 : 0)
  return put(store, 'index', writer)
}

export function importMetaOperation(store: Store, imported: ImportMeta): StoreOperation {
  const { logId, throughId, complete, spanName = '', goal = '', marked } = imported
  const writer = new RecordWriter()
    .text(logId)
    .id(throughId)
    .number(complete ? 1 : 0)
    .text(spanName)
  if (goal !== '' || marked.length > 0) writeMarked(writer.text(goal), marked)
  return put(store, 'import', writer)
}

export function retentionTimeOperation(store: Store, time: StoredRetentionTime): StoreOperation {
  return put(store, 'time', writeRetentionTime(time))
}

export function upgradeOperation(store: Store, { at, spanName }: UpgradeMeta): StoreOperation {
  return put(store, 'ages', new RecordWriter().id(at).text(spanName))
}

function readUpgrade(reader: RecordReader): UpgradeMeta {
  return { at: reader.id(), spanName: reader.ended ? '' : reader.text() }
}

export function mergedThroughOperation(store: Store, id: bigint): StoreOperation {
  return put(store, 'merged', new RecordWriter().id(id))
}

function put(store: Store, name: string, writer: RecordWriter): StoreOperation {
  return { type: 'put', key: store.keyspaces.meta.key(name), value: writer.seal() }
}

function readMetaEntry(store: Store, name: string, bytes: Uint8Array): RecordReader {
  const key = store.keyspaces.meta.key(name)
  return reading('meta', key, undefined, () => new RecordReader(bytes))
}

export function decodeImport(store: Store, value: Uint8Array): ImportMeta {
  const reader = readMetaEntry(store, 'import', value)
  return {
    logId: reader.text(),
    throughId: reader.id(),
    complete: reader.number() === 1,
    spanName: reader.ended ? undefined : reader.text(),
    goal: reader.ended ? undefined : reader.text() || undefined,
    marked: readMarked(reader),
  }
}

export async function readImport(
  store: Store,
  snapshot: DatabaseSnapshot | undefined,
): Promise<ImportMeta | undefined> {
  const value = await store.get(store.keyspaces.meta.key('import'), snapshot)
  return value && decodeImport(store, value)
}
