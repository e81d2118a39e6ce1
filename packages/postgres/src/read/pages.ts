/**
 * Fetches pages of events with `read` of read.sql, and decodes them. All reads and seeks of the log get their events here.
 * Short reads that wait at the same time share a statement, and a read that may take long gets its own.
 *
 * A read by time has a period: a range of sort keys, each made of a millisecond and an id.
 *
 * The *mark* is the last id that is durable, and that readers see. A *pending* event has committed in a transaction of
 * the application, and has no id yet. A topic's *floor* is the first millisecond within the age of its retention.
 */
import type { LogEvent } from '@goethe/core/internal/api'
import { type Clock, isGoetheError } from '@goethe/core/internal/basics'
import type { TrimmedSpan } from '@goethe/core/internal/read'
import { nextTurn } from '@goethe/core/internal/support'
import { type Places, higher } from '@goethe/core/internal/time'
import type { Row } from '../database/attempt.js'
import type { Database } from '../database/database.js'
import { eventsOf } from '../database/event-rows.js'
import { textOfId } from '../database/ids.js'
import { lockIdsOfSearch } from '../database/lock-ids.js'
import { pageBytesMax, readStatementsMax, readsPerStatementMax } from '../limits.js'
import type { Search } from '../operations/fields.js'

export interface PageRequest {
  readonly search: Search
  /** The page has ids above `after`, up to and including `through`. */
  readonly after: bigint
  readonly through: bigint
  readonly countMax: number
  readonly backwards: boolean
  /** The `removal` of the reader's first page. */
  readonly removal?: string | undefined
  /** Asks for `trims`: the `removal` of the last page, and the id up to which the reader has got all events. */
  readonly checked?: { readonly removal: string; readonly after: bigint } | undefined
  /** True if the page must not miss a pending event. */
  readonly isFirst?: boolean | undefined
  /** For a read by time: the range of sort keys by which the log goes if the topics have events out of order. */
  readonly period?: Places | undefined
  /** The `through` of the reader's first page, if that `isByTime`. */
  readonly timeMark?: bigint | undefined
  /** True if a read by time also gets the events below the floors of their topics. */
  readonly expired?: boolean | undefined
}

export interface Page {
  /** In the direction of the read. */
  readonly events: LogEvent[]
  readonly bytes: number
  /** False if the range has no more events. */
  readonly isFull: boolean
  /** The request's `through`, or the last mark if that is lower. */
  readonly through: bigint
  /** True if the log has gone by the request's `period`. `through` is then the last mark. */
  readonly isByTime: boolean
  /** The number of the log's last removal. A reader passes it to its later pages, to learn of removals since then. */
  readonly removal: string
  /** True if a removal since the reader's first page has taken events that the reader has not reached. */
  readonly isOvertaken: boolean
  /** What trims have removed since the request's `checked`. */
  readonly trims: readonly (TrimmedSpan & { readonly topic: string })[]
}

interface QueuedRead {
  readonly request: PageRequest
  resolve(page: Page): void
  reject(error: unknown): void
}

/** No column has '_' in its name, because a driver may turn such names into camel case. */
const selection = '*, is_torn as torn from goethe.read($1)'

/** A page with this period only asks whether its topics have events out of order. If so, it is empty. */
export const emptyPeriod: Places = { low: 0n, high: 0n }

// The column `through` begins with 'time:' if the log has gone by the period. `torn` begins with 'yes' if a removal has
// overtaken the reader, and may end with the JSON of trims.
const timePrefix = 'time:'
const overtakenPrefix = 'yes'

export class Pages {
  readonly #database: Database
  readonly #short = new Set<QueuedRead>()
  readonly #givenClock: Clock | undefined
  #statements = 0
  #isPlanned = false

  constructor(database: Database, givenClock?: Clock) {
    this.#givenClock = givenClock
    this.#database = database
  }

  fetch(request: PageRequest): Promise<Page> {
    return new Promise((resolve, reject) => {
      const queued = { request, resolve, reject }
      if (mayBeLong(request)) return void this.#send([queued])
      this.#short.add(queued)
      void this.#sendShort()
    })
  }

  async #sendShort(): Promise<void> {
    if (this.#isPlanned) return
    this.#isPlanned = true
    await nextTurn()
    this.#isPlanned = false
    while (this.#short.size > 0 && this.#statements < readStatementsMax) {
      const reads: QueuedRead[] = []
      for (const queued of this.#short) {
        this.#short.delete(queued)
        if (reads.push(queued) === readsPerStatementMax) break
      }
      this.#statements++
      void this.#send(reads).then(() => {
        this.#statements--
        if (this.#short.size > 0) void this.#sendShort()
      })
    }
  }

  async #send(reads: readonly QueuedRead[]): Promise<void> {
    const floors = { floors: true, now: this.#givenClock?.now().toString() }
    const requests = reads.map(({ request }) => ({
      search: request.search,
      after: textOfId(request.after),
      through: textOfId(request.through),
      count_max: request.countMax,
      bytes_max: pageBytesMax,
      backwards: request.backwards,
      removal: request.removal,
      checked: request.checked && [request.checked.removal, textOfId(request.checked.after)],
      ...(request.period && periodFields(request.period)),
      time_mark: request.timeMark?.toString(),
      floors: request.period && !request.expired ? floors : undefined,
    }))
    try {
      const values = [JSON.stringify(requests)]
      const rows = await this.#database.readCurrent(lockIdsOf(reads), selection, values)
      for (const [index, { request, resolve }] of reads.entries())
        resolve(pageOf(request, rows[index]!))
    } catch (error) {
      for (const { reject } of reads) reject(error)
      if (!isGoetheError(error, 'GOETHE_UNAVAILABLE')) return
      // During an outage, a read must not wait for one deadline after the other.
      for (const { reject } of this.#short) reject(error)
      this.#short.clear()
    }
  }
}

function periodFields({ low, high }: Places): { period: string[]; early_period?: string[] } {
  const period = [low, high].map((sortKey) => String(higher(sortKey, 0n)))
  // Version 7 of the schema would fail on sort keys before 1970, so those go into a field that it ignores.
  return low > 0n && high > 0n ? { period } : { period, early_period: [String(low), String(high)] }
}

/** The lock ids of the pending events that these reads must not miss; undefined for all lock ids. */
function lockIdsOf(reads: readonly QueuedRead[]): number[] | undefined {
  const lockIds = reads.map(({ request }) =>
    request.isFirst ? lockIdsOfSearch(request.search) : [],
  )
  return lockIds.includes(undefined) ? undefined : (lockIds.flat() as number[])
}

/** A later page, or a search that may walk the whole log, must not delay the reads of entities. */
function mayBeLong({ search, removal }: PageRequest): boolean {
  return (
    removal !== undefined ||
    (search.prefix !== undefined && search.tags === undefined && search.items === undefined)
  )
}

function pageOf({ countMax }: PageRequest, row: Row): Page {
  const events = eventsOf(row['lines']!, row['payloads']!)
  const bytes = Number(row['bytes'] ?? 0)
  const through = row['through']!
  const removed = row['torn'] ?? ''
  const isOvertaken = removed.startsWith(overtakenPrefix)
  const isByTime = through.startsWith(timePrefix)
  return {
    events,
    bytes,
    isFull: events.length === countMax || bytes >= pageBytesMax,
    through: BigInt(isByTime ? through.slice(timePrefix.length) : through),
    isByTime,
    removal: row['removal']!,
    isOvertaken,
    trims: trimsOf(isOvertaken ? removed.slice(overtakenPrefix.length) : removed),
  }
}

function trimsOf(json: string): Page['trims'] {
  if (json === '') return []
  const rows = JSON.parse(json) as [topic: string, firstId: string, lastId: string][]
  return rows.map(([topic, first, last]) => ({
    topic,
    firstId: BigInt(first),
    lastId: BigInt(last),
  }))
}
