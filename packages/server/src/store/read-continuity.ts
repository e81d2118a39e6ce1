/**
 * Keeps a client from skipping events when the writer of a bucket is replaced. A writer that is cut off from its bucket
 * goes on storing events, which its successor never gets. A reader that has seen them would continue after their ids,
 * and skip the successor's events with lower ids. So a read sends a point of the log's history with its events. The
 * client passes its last point when it continues, and the server checks that its own history includes it.
 */
import {
  type Clock,
  type LogBucket,
  GoetheError,
  type ReadOptions,
  type ReadTopics,
  isGoetheError,
} from '@goethe/core'
import { pointOfText, textOfPoint } from '@goethe/core/internal/arguments'
import type { Config } from '../config/config.js'
import type { ServedLog } from './served-log.js'

interface Server {
  readonly config: Config
  readonly clock: Clock
  bucket?(): LogBucket | undefined
}

interface ContinuedRead {
  readonly topics: ReadTopics
  readonly options: ReadOptions
  /** What the client got with its last events; undefined for a new read. */
  readonly point: string | undefined
}

/** How often a read that waits for events checks whether the log has grown. */
const watchMs = 1000

/** Undefined unless another writer can replace this log's. A cluster never takes back what a reader has seen. */
export function continuityOf(
  log: ServedLog,
  server: Server,
  read: ContinuedRead,
): Continuity | undefined {
  const { config } = server
  if (config.bucket.url === undefined || config.cluster.mode !== 'none') return undefined
  return read.options.reverse === true ? undefined : new Continuity(log, server, read)
}

/** Each method reports GOETHE_DIVERGED if the read may skip events. */
export class Continuity {
  readonly #log: ServedLog
  readonly #server: Server
  readonly #read: ContinuedRead
  /**
   * The client's point, until a check has seen the log reach its id. Before that, a replica can still get earlier
   * events.
   */
  #point: string | undefined
  /** The log's last id at the last check. */
  #checkedId: bigint | undefined
  /**
   * A read by time (`since`, `until`) need not return ascending ids, and a point must cover all events that were sent.
   */
  #highestId = 0n

  constructor(log: ServedLog, server: Server, read: ContinuedRead) {
    this.#log = log
    this.#server = server
    this.#read = read
    this.#point = read.point
  }

  /** Call it before the read begins, and when it ends. */
  async check(): Promise<void> {
    const point = this.#point
    if (point === undefined) return
    const { lastId } = this.#log.status()
    if (lastId === this.#checkedId) return
    if (await this.#maySkip(point)) throw refusalOf(this.#server)
    this.#checkedId = lastId
    if (lastId >= pointOfText(point)!.lastId) this.#point = undefined
  }

  /** Returns the point to send with events. Call it before they are sent, with the highest of their ids. */
  async pointOf(id: bigint): Promise<string> {
    await this.check()
    if (id > this.#highestId) this.#highestId = id
    return (await this.#log.history({ at: this.#highestId })).point
  }

  /** Checks a read that waits for events, until the returned function is called. */
  watch(onError: (error: GoetheError) => void): () => void {
    let isStopped = false
    let stopTimer: (() => void) | undefined
    const wait = (): void => {
      if (isStopped || this.#point === undefined) return
      const poll = (): void => void this.check().then(wait, onFailure)
      stopTimer = this.#server.clock.setTimer(poll, watchMs, 'background')
    }
    // The next poll retries after any other failure.
    const onFailure = (error: unknown): void => {
      if (isGoetheError(error, 'GOETHE_DIVERGED')) onError(error)
      else wait()
    }
    wait()
    return () => {
      isStopped = true
      stopTimer?.()
    }
  }

  async #maySkip(text: string): Promise<boolean> {
    const log = this.#log
    if ((await log.history({ includes: text })).includes !== false) return false
    const { from, match, deadLetters, signal } = this.#read.options
    const point = pointOfText(text)!
    // The connection may have broken within the events of the point.
    const isWithin = typeof from === 'bigint' && from > 0n && from <= point.lastId
    const seenId = isWithin ? from - 1n : point.lastId
    // The clock of the former writer was ahead, so the next events get earlier ids.
    if (seenId > this.#server.clock.now() && seenId > log.status().lastId) return true
    const [passed] = await log
      .read(this.#read.topics, {
        match,
        deadLetters,
        signal,
        from: seenId,
        reverse: true,
        limit: 1,
      })
      .toArray()
    if (passed === undefined) return false
    // The read skips nothing if both histories agree up to the last event that it has passed.
    const includes = textOfPoint({ ...point, lastId: passed.id })
    return (await log.history({ includes })).includes !== true
  }
}

export function highestIdOf(events: readonly { readonly id: bigint }[]): bigint {
  return events.reduce((highest, { id }) => (id > highest ? id : highest), 0n)
}

function refusalOf(server: Server): GoetheError {
  const status = server.bucket?.()?.status()
  // The reader may come from the successor of this server, and should return there.
  if (status?.error !== undefined && status.role !== 'replica') {
    const message =
      'This server lacks events that the read has got, and cannot reach its bucket; ask the current writer'
    return new GoetheError('GOETHE_UNAVAILABLE', message)
  }
  return new GoetheError(
    'GOETHE_DIVERGED',
    'This read got events from a replaced writer of the bucket, and could now skip events of its successor. ' +
      'Discard what you built from it, and read again from the start',
  )
}
