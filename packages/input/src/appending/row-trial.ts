/** Finds the rows that a log would refuse for their schemas or their keys, and stores nothing. */
import { hash } from 'node:crypto'
import { type EventLogApi, isGoetheError } from '@goethe/core'
import type { InputEvent } from '../events/new-event.js'
import { digestOfKeyed } from '../events/row-content.js'
import { BatchAppender } from './batch-appender.js'
import { type RefusedRowError, changedRowError } from './row-refusal.js'
import { wouldStore } from './trial-append.js'

/** Each key takes about 100 bytes. */
const keysMax = 2_000_000

export class RowTrial {
  /** Why the log has checked no further rows, if it has refused to. */
  denial: Error | undefined
  readonly #appender: BatchAppender | undefined
  readonly #onRefused: (error: RefusedRowError) => void
  /** The digests of the rows so far, by their topics and keys. */
  readonly #keys = new Map<string, number>()
  #hasPlainRow = false

  /** Without a log, it only compares the keys of the input. It takes several calls to find a row, so `wantsMore` can end the search. */
  constructor(
    log: EventLogApi | undefined,
    onRefused: (error: RefusedRowError) => void,
    wantsMore: () => boolean,
  ) {
    this.#onRefused = onRefused
    if (log === undefined) return
    const appendAll: EventLogApi['appendAll'] = async (entries) => {
      try {
        if (wantsMore() && this.denial === undefined) await wouldStore(log, entries)
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_FORBIDDEN') && !isGoetheError(error, 'GOETHE_READ_ONLY'))
          throw error
        this.denial = error
      }
      return []
    }
    this.#appender = new BatchAppender({ appendAll, read: log.read.bind(log) }, {}, onRefused)
  }

  /** Returns false if an earlier row has the same key and content. Each other row is new, or goes to `onRefused`. */
  async add(event: InputEvent, place: string): Promise<boolean> {
    if (event.key !== undefined) {
      const name = hash('sha1', `${event.topic}\n${event.key}`, 'base64')
      const [earlier, digest] = [this.#keys.get(name), digestOfKeyed(event)]
      if (earlier === digest) return false
      if (earlier !== undefined) {
        this.#onRefused(changedRowError({ event, place, sequence: undefined }))
        return true
      }
      if (this.#keys.size < keysMax) this.#keys.set(name, digest)
    }
    // A server with strict schemas refuses all rows without a type, so the first one is enough.
    const isPlain = (event.key ?? event.attributes?.type) === undefined
    if (!isPlain || !this.#hasPlainRow) await this.#appender?.add(event, place)
    this.#hasPlainRow ||= isPlain
    return true
  }

  async finish(): Promise<void> {
    await this.#appender?.finish()
  }
}
