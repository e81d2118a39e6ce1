/**
 * Keeps the record in a file of one member, and changes it by compare-and-set. Each change writes a
 * new file, which replaces the old one. The file also has the token, which is random, so that a
 * file that was deleted and created again has another token.
 *
 * Only one process may use the file. Within the process, calls run one after the other.
 */
import { GoetheError, isGoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/internal/support'
import type { Disk } from '../disk/disk.js'
import { decodeChecked, encodeChecked, prepareWhole, readWhole } from '../disk/whole-file.js'
import type { ClusterRecord } from '../record.js'
import type { ChangeOutcome, VersionedRecord } from './coordinator.js'
import { corruptRecord, recordJson, recordOfJson } from './record-json.js'

interface RecordFileOptions {
  readonly disk: Disk
  /** Returns a new UUID. */
  newToken(): string
}

const recordFileName = 'record'

const where = `the file ${recordFileName}`

export class RecordFile {
  readonly #options: RecordFileOptions
  readonly #watchers = new Set<() => void>()
  readonly #calls = new Serial()
  /**
   * Set after a replacement failed. Nobody knows then which record a restart would find, so the
   * file is not read any more.
   */
  #doubt: unknown

  constructor(options: RecordFileOptions) {
    this.#options = options
  }

  /**
   * Reads the record. Rejects with GOETHE_UNAVAILABLE if the disk fails, and with GOETHE_CORRUPT or
   * GOETHE_FORMAT if the file has no valid record.
   */
  read(): Promise<VersionedRecord | undefined> {
    return this.#calls.run(() => this.#read())
  }

  /**
   * Changes the record if it has this token. Never rejects. Calls `isWanted` right before it
   * replaces the file: a caller that has given up and reported a failed change returns false, and
   * the record stays as it is.
   */
  change(
    token: string | undefined,
    record: ClusterRecord,
    isWanted: () => boolean = () => true,
  ): Promise<ChangeOutcome> {
    return this.#calls.run(() => this.#change(token, record, isWanted))
  }

  /** Calls `onChange` after each change. Returns a function that ends this. */
  watch(onChange: () => void): () => void {
    const watcher = (): void => {
      onChange()
    }
    this.#watchers.add(watcher)
    return () => {
      this.#watchers.delete(watcher)
    }
  }

  async #read(): Promise<VersionedRecord | undefined> {
    if (this.#doubt !== undefined) throw unreadable(this.#doubt)
    let bytes: Uint8Array | undefined
    try {
      bytes = await readWhole(this.#options.disk, recordFileName)
    } catch (cause) {
      throw unreadable(cause)
    }
    if (bytes === undefined) return undefined
    const text = decodeChecked(bytes)
    if (text === undefined) throw corruptRecord(where, 'does not match its checksum')
    const { token, record } = JSON.parse(text) as { token: string; record: unknown }
    return { token, record: recordOfJson(JSON.stringify(record), where) }
  }

  async #change(
    token: string | undefined,
    record: ClusterRecord,
    isWanted: () => boolean,
  ): Promise<ChangeOutcome> {
    const next = this.#options.newToken()
    let replace: () => Promise<void>
    try {
      if ((await this.#read())?.token !== token) return { outcome: 'refused' }
      const text = JSON.stringify({
        token: next,
        record: JSON.parse(recordJson(record)) as unknown,
      })
      replace = await prepareWhole(this.#options.disk, recordFileName, encodeChecked(text))
    } catch (error) {
      return { outcome: 'failed', cause: isGoetheError(error) ? error : unreadable(error) }
    }
    if (!isWanted()) return { outcome: 'failed', cause: unreadable(new Error('it took too long')) }
    try {
      await replace()
    } catch (error) {
      this.#doubt = error
      return { outcome: 'unknown', cause: unreadable(error) }
    }
    for (const watcher of this.#watchers) watcher()
    return { outcome: 'changed', token: next }
  }
}

function unreadable(cause: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `The record of the cluster in ${where} is not available: ${(cause as Error).message}; check the disk`,
    { cause },
  )
}
