/**
 * The consumers and projections for the metrics. Callers decide how many there are and how far they lag, so a scrape
 * waits only a limited time for the list, and a slow list is made less often.
 */
import {
  type Clock,
  type CursorDescription,
  type EventLogApi,
  type ProjectionDescription,
  isGoetheError,
} from '@goethe/core'
import { elapsedMsOf, replayConsumer } from '@goethe/core/contract'

export interface CursorCounts extends Pick<
  CursorDescription,
  'lag' | 'running' | 'retrying' | 'failed'
> {
  /** A sum has the number of paused consumers. */
  paused?: true | number
}

export interface Work {
  readonly cursors: readonly CursorDescription[]
  /** The sums of the cursors beyond `namedCursorsMax`; undefined if there are none. */
  readonly furtherCursors?: CursorCounts | undefined
  readonly projections: readonly ProjectionDescription[]
}

type ListingLog = Pick<EventLogApi, 'cursors' | 'projections'>

/** Cursors with series of their own. Each series costs Prometheus memory. */
export const namedCursorsMax = 1000

/** Half of the time after which Prometheus gives up a scrape by default. */
export const listWaitMs = 5000

/** After a list that took so long, the server waits `pausePerListMs` for each of its milliseconds. */
export const slowListMs = 1000
export const pausePerListMs = 9

const noWork: Work = { cursors: [], projections: [] }

export class WorkList {
  readonly #logOf: () => ListingLog
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  #last = noWork
  #pausedUntilMs = -Infinity
  /** Scrapers that ask at the same time share the reads. */
  #listing: Promise<Work> | undefined

  constructor(logOf: () => ListingLog, clock: Clock) {
    this.#logOf = logOf
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
  }

  /** Resolves with the last list if a new one is not due, or takes too long. */
  async get(): Promise<Work> {
    if (this.#elapsedMs() < this.#pausedUntilMs) return this.#last
    const listing = (this.#listing ??= this.#list().finally(() => (this.#listing = undefined)))
    return new Promise((resolve, reject) => {
      const cancel = this.#clock.setTimer(() => resolve(this.#last), listWaitMs, 'background')
      void listing.then(resolve, reject).finally(cancel)
    })
  }

  async #list(): Promise<Work> {
    const begunMs = this.#elapsedMs()
    try {
      const log = this.#logOf()
      this.#last = { ...(await allCursors(log)), projections: await log.projections() }
    } catch (error) {
      if (!isGoetheError(error)) throw error
      // The other metrics tell why the log cannot be read.
      this.#last = noWork
    }
    const tookMs = this.#elapsedMs() - begunMs
    if (tookMs >= slowListMs) this.#pausedUntilMs = this.#elapsedMs() + pausePerListMs * tookMs
    return this.#last
  }
}

/** Reads all pages: otherwise the many cursors of one caller would hide the failures of the others. */
async function allCursors(log: ListingLog): Promise<Omit<Work, 'projections'>> {
  const cursors: CursorDescription[] = []
  let further: Required<Record<keyof CursorCounts, number>> | undefined
  for (let after: CursorDescription | undefined; ;) {
    const place = after && { topic: after.topic, consumer: after.consumer }
    const page = await log.cursors({ limit: namedCursorsMax, after: place })
    for (const cursor of page) {
      // That cursor notes which dead letters went back, so its lag is not work that waits.
      if (cursor.consumer === replayConsumer) continue
      if (cursors.length < namedCursorsMax) cursors.push(cursor)
      else {
        further ??= { lag: 0, running: 0, retrying: 0, failed: 0, paused: 0 }
        further.lag += cursor.lag
        further.running += cursor.running ?? 0
        further.paused += Number(cursor.paused ?? 0)
        further.retrying += cursor.retrying ?? 0
        further.failed += cursor.failed ?? 0
      }
    }
    if (page.length < namedCursorsMax) return { cursors, furtherCursors: further }
    after = page.at(-1)
  }
}
