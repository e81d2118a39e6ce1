/**
 * The events of one iteration of a read, page by page.
 *
 * A read without `follow` ends at the mark that its first page has seen. Each page has a snapshot of its own, so a
 * trim can take events between two pages. The later page reports that, and `toArray` then begins again, while a
 * loop rejects. A live read waits for the watcher at the end, and goes on through an outage of the database.
 *
 * A period begins as a read by ids. If its first page finds events out of order in its topics, it goes by their times.
 *
 * The *mark* is the id up to which readers may see events. A page `isFull` if more events may follow it. Its `removal`
 * numbers the log's last removal, so that a later page can tell of those since.
 */
import { type AbortSignalLike, type LogEvent, onAbort } from '@goethe/core/internal/api'
import type { CheckedQuery, CheckedTopics } from '@goethe/core/internal/arguments'
import { abortedError, isGoetheError } from '@goethe/core/internal/basics'
import {
  type RangeSource,
  EventList,
  LiveEnd,
  TrimmedSpans,
  missedByRead,
} from '@goethe/core/internal/read'
import type { Places } from '@goethe/core/internal/time'
import type { LogContext } from '../context.js'
import { idMax } from '../database/ids.js'
import { pageEventsMax } from '../limits.js'
import type { Search } from '../operations/fields.js'
import { PagesAhead } from './pages-ahead.js'
import type { Page, PageRequest, Pages } from './pages.js'
import { findReach } from './reach.js'
import { TimeOrder } from './time-order.js'

export interface SourceContext extends LogContext {
  readonly pages: Pages
  /** Counts the redactions and deletions of this process. */
  readonly erasures: { count: number }
}

export interface SourceOptions {
  readonly topics: CheckedTopics
  readonly match: CheckedQuery | undefined
  readonly search: Search
  /** The read has the ids above `after`, up to and including `through`. */
  readonly after: bigint
  readonly through: bigint
  /** The read skips events until one has this sequence. */
  readonly awaitedSequence: number | undefined
  readonly limit: number
  readonly backwards: boolean
  readonly follow: boolean
  readonly signal: AbortSignalLike | undefined
  /** The sort keys that bound a period. With `emptyPeriod`, the source ends at once if it `hasFoundTimes`. */
  readonly period?: Places | undefined
  /** True if a read by time also gets the events that exceed the age of their topic's retention. */
  readonly expired?: boolean | undefined
  /** True if the read must reject when a trim removes events that it has not reached. */
  readonly refusesGaps?: boolean | undefined
  /** Only for `toArray`: whether its result has an event of a topic so far. Only the trims of such topics count. */
  readonly hasEventOf?: ((topic: string) => boolean) | undefined
  /** Called with whether the first page was the whole read. */
  readonly onFirstPage?: ((isWhole: boolean) => void) | undefined
  /** Called for each page, with the number of the log's last removal. */
  readonly onPage?: ((removal: string) => void) | undefined
}

export class PageSource implements RangeSource<EventList> {
  /** True once a removal has overtaken the read, so that its events may have a gap. */
  isTorn = false
  firstKeptId: bigint | undefined
  readonly #context: SourceContext
  readonly #options: SourceOptions
  readonly #pages: Pick<Pages, 'fetch'>
  /** Only for a live read with `to`. */
  readonly #end: LiveEnd | undefined
  #timeOrder: TimeOrder | undefined
  #after: bigint
  #through: bigint
  #awaitedSequence: number | undefined
  #left: number
  #removal: string | undefined
  /** The watcher moves `#after` without a look at trims, so the next page asks from here. */
  #checked: PageRequest['checked']
  #trimmed: TrimmedSpans | undefined
  /** Set once the source has returned all events before one that it has missed. */
  #lostTopic: string | undefined
  #hasPage = false
  #erasures = 0
  #isAtEnd = false
  /** True once a live read only has to fetch the events that are stored. */
  #isComplete = false
  #isClosed = false
  /** Ends the wait in progress. */
  #interrupt: (() => void) | undefined

  constructor(context: SourceContext, options: SourceOptions) {
    this.#context = context
    this.#options = options
    const { database, pages } = context
    this.#pages = options.search.prefix ? new PagesAhead(database, pages) : pages
    if (options.follow && options.through < idMax)
      this.#end = new LiveEnd(options.through + 1n, context.clock, () => findReach(database))
    this.#after = options.after
    this.#through = options.through
    this.#awaitedSequence = options.awaitedSequence
    this.#left = options.limit
  }

  /** True once the first page of a period has found events out of order in its topics. */
  get hasFoundTimes(): boolean {
    return this.#timeOrder !== undefined
  }

  get isStale(): boolean {
    return this.#erasures !== this.#context.erasures.count
  }

  rewind(id: bigint): void {
    if (this.#timeOrder !== undefined) this.#timeOrder.rewind(id)
    else if (this.#options.backwards) this.#through = id
    else this.#after = id - 1n
    this.#checked &&= { ...this.#checked, after: this.#after }
    this.#erasures = this.#context.erasures.count
    this.#lostTopic = undefined
    this.#isAtEnd = false
    this.#left = this.#options.limit
  }

  async next(): Promise<EventList[] | undefined> {
    const { follow, backwards } = this.#options
    for (;;) {
      if (!this.#mayGoOn()) return undefined
      if (this.#lostTopic !== undefined) throw missedByRead(this.#lostTopic)
      if (this.#isAtEnd) {
        if (this.isTorn) await this.#findFirstKept()
        if (!follow || this.#isComplete || this.#after >= this.#through) return undefined
        await this.#waitForEvents()
        continue
      }
      const page = await this.#fetch()
      if (!this.#mayGoOn()) return undefined
      const events = page === undefined ? [] : this.#take(page)
      if (events.length > 0)
        return [new EventList(backwards ? events.reverse() : events, page!.bytes)]
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#interrupt?.()
  }

  /** Throws if the signal has fired or the log is closed. */
  #mayGoOn(): boolean {
    const { signal } = this.#options
    if (this.#isClosed) return false
    if (signal?.aborted) throw abortedError(signal)
    this.#context.lifecycle.assertOpen()
    return true
  }

  /** Resolves to undefined if the wait was interrupted, or if a live read has to try again. */
  async #fetch(): Promise<Page | undefined> {
    const { erasures, emit, pages } = this.#context
    const { search, backwards, follow, period } = this.#options
    this.#erasures = erasures.count
    const needed = this.#awaitedSequence === undefined && this.#left > 0 ? this.#left : Infinity
    const request = {
      search,
      after: this.#after,
      through: this.#through,
      countMax: Math.min(needed, pageEventsMax),
      backwards,
      removal: this.#removal,
      checked: this.#checked,
      isFirst: !this.#hasPage,
      period: this.#hasPage ? undefined : period,
      expired: this.#options.expired,
    }
    const page =
      this.#timeOrder === undefined
        ? this.#pages.fetch(request)
        : pages.fetch({ ...request, ...this.#timeOrder.request })
    try {
      return await this.#unlessInterrupted(page)
    } catch (error) {
      if (!follow || !isGoetheError(error, 'GOETHE_UNAVAILABLE')) throw error
      emit('error', error)
      return undefined
    }
  }

  /** After a trim, `toArray` can drop the removed events of one topic. Another attempt might meet the next trim. */
  async #findFirstKept(): Promise<void> {
    const { topics } = this.#options
    if (this.#timeOrder === undefined || topics.type !== 'topic') return
    const { events } = await this.#context.pages.fetch({
      search: { topics: [topics.topic] },
      after: 0n,
      through: idMax,
      countMax: 1,
      backwards: false,
    })
    this.firstKeptId = events[0]?.id ?? idMax
  }

  /** Moves behind a page, and returns its events for the reader. */
  #take(page: Page): LogEvent[] {
    const { events, isFull, through, removal, isOvertaken, isByTime } = page
    const loss = this.#lossIn(page)
    const { backwards, follow, period, onFirstPage } = this.#options
    if (isByTime) this.#timeOrder ??= new TimeOrder(period!, through, backwards)
    if (this.#removal === undefined && !follow) {
      onFirstPage?.(!isFull || events.length === this.#left)
      this.#through = through
      this.#removal = removal
    }
    this.#options.onPage?.(removal)
    this.#hasPage = true
    this.isTorn ||= isOvertaken
    this.#isAtEnd = !isFull
    if (this.#timeOrder !== undefined) this.#timeOrder.pass(events)
    else if (isFull && backwards) this.#through = events.at(-1)!.id - 1n
    else if (isFull) this.#after = events.at(-1)!.id
    else if (follow && through > this.#after) this.#after = through
    const reached = this.#skipEarly(events)
    this.#left -= reached.length
    const mayMiss = this.#awaitedSequence === undefined && this.#after < this.#through
    this.#checked =
      this.#options.refusesGaps && mayMiss ? { removal, after: this.#after } : undefined
    if (loss === undefined) return reached
    this.#lostTopic = loss.topic
    return reached.filter(({ id }) => id < loss.id)
  }

  /** The first event that a trim has taken from a page. */
  #lossIn({ events, isFull, through, trims }: Page): { topic: string; id: bigint } | undefined {
    for (const trim of trims) (this.#trimmed ??= new TrimmedSpans()).add(trim.topic, trim)
    if (this.#trimmed === undefined || this.#checked === undefined) return undefined
    const firstId = this.#checked.after + 1n
    this.#trimmed.pass(firstId)
    const lastId = isFull ? events.at(-1)!.id : through
    return this.#trimmed.firstLoss(firstId, lastId, this.#options.hasEventOf)
  }

  #skipEarly(events: LogEvent[]): LogEvent[] {
    const awaited = this.#awaitedSequence
    if (awaited === undefined) return events
    const index = events.findIndex(({ sequence }) => sequence >= awaited)
    if (index === -1) return []
    this.#awaitedSequence = undefined
    return events.slice(index)
  }

  async #waitForEvents(): Promise<void> {
    const wait = this.#context.watcher.wait({
      events: { topics: this.#options.topics, match: this.#options.match, after: this.#after },
    })
    const stopWatching = this.#end?.watch(() => {
      this.#isComplete = true
      this.#isAtEnd = false
      wait.cancel()
    })
    try {
      const polled = await this.#unlessInterrupted(wait.polled)
      if (polled === undefined) return
      this.#after = polled.after
      this.#isAtEnd = false
    } finally {
      stopWatching?.()
      wait.cancel()
    }
  }

  /** Resolves to undefined as soon as the read is closed or aborted. */
  async #unlessInterrupted<Value>(pending: Promise<Value>): Promise<Value | undefined> {
    const { signal } = this.#options
    const stopListening = signal && onAbort(signal, () => this.#interrupt?.())
    try {
      return await new Promise<Value | undefined>((resolve, reject) => {
        this.#interrupt = () => resolve(undefined)
        pending.then(resolve, reject)
      })
    } finally {
      this.#interrupt = undefined
      stopListening?.()
    }
  }
}
