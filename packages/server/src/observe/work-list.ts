/**
 * The consumers, projections and workflows for the metrics. Callers decide how many there are and how far they lag, so a scrape
 * waits only a limited time for the list, and a slow list is made less often.
 */
import {
  type BasicLogApi,
  type Clock,
  type CursorDescription,
  type ProjectionDescription,
  isGoetheError,
} from '@goethe/core'
import { inTime } from '@goethe/core/internal/api'
import { replayConsumer } from '@goethe/core/internal/arguments'
import { dateOf, elapsedMsOf } from '@goethe/core/internal/basics'
import { type JournalFailures, failuresOfJournals } from './workflow-metrics.js'

export interface CursorCounts extends Pick<
  CursorDescription,
  | 'lag'
  | 'running'
  | 'retrying'
  | 'failed'
  | 'waiting'
  | 'isWaitingPartial'
  | 'oldestWaitingAt'
  | 'lost'
  | 'lastLostAt'
> {
  /** A sum has the number of paused consumers. */
  paused?: true | number
}

export interface Work {
  readonly cursors: readonly CursorDescription[]
  /** The sums of the cursors beyond `namedCursorsMax`; undefined if there are none. */
  readonly furtherCursors?: CursorCounts | undefined
  readonly projections: readonly ProjectionDescription[]
  readonly journals?: readonly JournalFailures[] | undefined
  /** When the list was made. A later scrape that gets it must not take its jobs for older than they were. */
  readonly listedAt?: Date
}

/** Cursors with series of their own. Each series costs Prometheus memory. */
export const namedCursorsMax = 1000

/** Half of the time after which Prometheus gives up a scrape by default. */
export const listWaitMs = 5000

/** After a list that took so long, the server waits `pausePerListMs` for each of its milliseconds. */
export const slowListMs = 1000
export const pausePerListMs = 9

const noWork: Work = { cursors: [], projections: [] }

export class WorkList {
  readonly #logOf: () => BasicLogApi
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  #last = noWork
  #pausedUntilMs = -Infinity
  /** Scrapers that ask at the same time share the reads. */
  #listing: Promise<Work> | undefined

  constructor(logOf: () => BasicLogApi, clock: Clock) {
    this.#logOf = logOf
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
  }

  /** Resolves with the last list if a new one is not due, or takes too long. */
  async get(): Promise<Work> {
    if (this.#elapsedMs() < this.#pausedUntilMs) return this.#last
    const listing = (this.#listing ??= this.#list().finally(() => (this.#listing = undefined)))
    return (await inTime(this.#clock, listWaitMs, listing, 'background')) ?? this.#last
  }

  async #list(): Promise<Work> {
    const begunMs = this.#elapsedMs()
    try {
      const log = this.#logOf()
      const listedAt = dateOf(this.#clock.now())
      const work = { listedAt, ...(await allCursors(log)), projections: await log.projections() }
      this.#last = { journals: await failuresOfJournals(log, work.cursors), ...work }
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
async function allCursors(log: BasicLogApi): Promise<Omit<Work, 'projections'>> {
  const cursors: CursorDescription[] = []
  let further: CursorCounts | undefined
  for (let after: CursorDescription | undefined; ;) {
    const pageStart = after && { topic: after.topic, consumer: after.consumer }
    const page = await log.cursors({ limit: namedCursorsMax, after: pageStart })
    for (const cursor of page) {
      // That cursor notes which dead letters went back, so its lag is not work that waits.
      if (cursor.consumer === replayConsumer) continue
      if (cursors.length < namedCursorsMax) cursors.push(cursor)
      else further = sumOf(further ?? { lag: 0, waiting: 0 }, cursor)
    }
    if (page.length < namedCursorsMax) return { cursors, furtherCursors: further }
    after = page.at(-1)
  }
}

function sumOf(one: CursorCounts, other: CursorCounts): CursorCounts {
  const sum = (
    name: 'lag' | 'running' | 'retrying' | 'failed' | 'waiting' | 'paused' | 'lost',
  ): number => Number(one[name] ?? 0) + Number(other[name] ?? 0)
  const times = [one.oldestWaitingAt, other.oldestWaitingAt].filter((time) => time !== undefined)
  return {
    lag: sum('lag'),
    running: sum('running'),
    retrying: sum('retrying'),
    failed: sum('failed'),
    paused: sum('paused'),
    lost: sum('lost'),
    lastLostAt: new Date(Math.max(Number(one.lastLostAt ?? 0), Number(other.lastLostAt ?? 0))),
    waiting: sum('waiting'),
    ...((one.isWaitingPartial ?? other.isWaitingPartial) && { isWaitingPartial: true }),
    ...(times.length > 0 && { oldestWaitingAt: new Date(Math.min(...times.map(Number))) }),
  }
}
