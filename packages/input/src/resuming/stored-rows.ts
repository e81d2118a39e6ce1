/**
 * Finds the rows of an input among the events of a topic, by their time and content. So neither the order of the input
 * nor other events in the topic matter. Each event stands for one row, because an input may have equal rows.
 *
 * It divides the topic into periods of time, and reads only those in which the input has rows. It keeps a digest of
 * each event until a row "takes" it, which means that the event stands for that row. Until then, the event is "free".
 */
import type { EventLogApi, LogEvent, ReadOptions, TopicDescription } from '@goethe/core'
import { earliestTimeMs, futureTimeMsMax } from '@goethe/core/internal/basics'
import type { InputEvent } from '../events/new-event.js'
import {
  digestOf,
  hasSameContent,
  hasSameValues,
  mayBeOutputOf,
  millisecondOf,
} from '../events/row-content.js'
import { InputError } from '../input-error.js'
import { RewrittenRows } from './rewritten-rows.js'

/** A period has at least this many events, unless it is the last one. */
const periodEventsMin = 5000

interface Period {
  readonly startMs: number
  /** The earliest and the latest time of its events. */
  span?: readonly [number, number]
  /**
   * Finds the events that --number-field or a schema may have made of a row, in other bytes. It takes a second reading,
   * so it is made only when a row within the span has no event with its bytes.
   */
  rewritten?: RewrittenRows
  /** The sequences of the events that no row has taken, by their digests. Several are in descending order. */
  sequences?: Map<number, number | number[]>
}

export class StoredRows {
  readonly #log: EventLogApi
  readonly #stored: TopicDescription
  readonly #afterId: bigint
  /** No event has a later time. */
  readonly #endMs: number
  readonly #expired = new Set<number>()
  #periods: Period[] | undefined

  /** Only the events after `afterId` count, up to the last one of the description. */
  constructor(log: EventLogApi, stored: TopicDescription, afterId: bigint) {
    this.#log = log
    this.#stored = stored
    this.#afterId = afterId
    this.#endMs = millisecondOf(stored.last.id) + futureTimeMsMax
  }

  /** Returns the sequence of the first free event that equals the row, or that has its time and is redacted. */
  async take(row: InputEvent, timeMs: number): Promise<number | undefined> {
    if (timeMs > this.#endMs) return undefined
    const periods = (this.#periods ??= await this.#listPeriods())
    const index = indexAt(periods, timeMs)
    const period = periods[index]
    if (period === undefined) return undefined
    const sequences = (period.sequences ??= await this.#load(period, periods[index + 1]))
    if (sequences.size === 0) return undefined
    const sequence = takeFirst(sequences, digestOf(timeMs, row))
    if (sequence !== undefined) return sequence
    await this.#loadRewritten(timeMs, period, periods[index + 1])
    const isRow = (event: LogEvent): boolean => hasSameContent(row, event)
    return (
      (await this.#takeFree(timeMs, (events) => events.takeByValues(row, timeMs, isRow))) ??
      takeFirst(sequences, redactedKey(timeMs))
    )
  }

  /** For a row that `take` has not found, returns a free event that another --number-field may have made of it. */
  takeSameValues(row: InputEvent, timeMs: number): Promise<number | undefined> {
    const isLike = (event: LogEvent): boolean => hasSameValues(row, event)
    return this.#takeFree(timeMs, (events) => events.takeByValues(row, timeMs, isLike))
  }

  /**
   * For a row that `take` has not found, returns a free event that cannot be told from it. If other rows have taken all
   * those events, it throws, because any of the rows may be the new one. That doubt does not apply to the events after
   * `sameInputAfterId`, which come from this input, in its order.
   */
  async takeLookalike(
    row: InputEvent,
    timeMs: number,
    place: string,
    sameInputAfterId?: bigint,
  ): Promise<number | undefined> {
    const same = await this.takeSameValues(row, timeMs)
    if (same !== undefined) return same
    const isLike = (event: LogEvent): boolean => mayBeOutputOf(row, event)
    const free = await this.#takeFree(timeMs, (events) => events.takeOutput(row, timeMs, isLike))
    const rewritten = this.#periodAt(timeMs)?.rewritten
    if (free !== undefined) {
      rewritten!.addDoubtful(row, timeMs, free)
      return free
    }
    const mayBeThisRow = (event: LogEvent): boolean =>
      (sameInputAfterId === undefined || event.id <= sameInputAfterId) && isLike(event)
    const taken = await rewritten?.takeDoubtful(row, timeMs, mayBeThisRow)
    if (taken !== undefined) throw surplusError(row, place, taken.sequence)
    return undefined
  }

  /** Whether retention has redacted an event that `take` has returned. Like a trimmed one, it may be another row. */
  isExpired(sequence: number): boolean {
    return this.#expired.has(sequence)
  }

  /** Returns an event that passes a test, and whose time is at most `distanceMs` away. */
  async findNear(
    timeMs: number,
    distanceMs: number,
    test: (event: LogEvent) => boolean,
  ): Promise<LogEvent | undefined> {
    if (timeMs - distanceMs > this.#endMs) return undefined
    const since = new Date(timeMs - distanceMs)
    for await (const events of this.#read({ since, until: new Date(timeMs + distanceMs + 1) })) {
      const found = events.find(test)
      if (found !== undefined) return found
    }
    return undefined
  }

  async #loadRewritten(timeMs: number, period: Period, next: Period | undefined): Promise<void> {
    const [earliestMs, latestMs] = period.span!
    if (period.rewritten !== undefined || timeMs < earliestMs || timeMs > latestMs) return
    period.rewritten = new RewrittenRows(this.#log)
    for await (const events of this.#readPeriod(period, next))
      for (const event of events) if (!event.redacted) period.rewritten.add(event)
  }

  /** Takes the first event from `next` that no other row has taken. */
  async #takeFree(
    timeMs: number,
    next: (events: RewrittenRows) => Promise<LogEvent | undefined>,
  ): Promise<number | undefined> {
    const { sequences, rewritten } = this.#periodAt(timeMs) ?? {}
    if (rewritten === undefined) return undefined
    for (;;) {
      const event = await next(rewritten)
      if (event === undefined) return undefined
      const sequence = takeFirst(sequences!, digestOf(timeMs, event))
      if (sequence !== undefined) return sequence
    }
  }

  #periodAt(timeMs: number): Period | undefined {
    return this.#periods?.[indexAt(this.#periods, timeMs)]
  }

  async #listPeriods(): Promise<Period[]> {
    const { topic, count, retention } = this.#stored
    if (count <= periodEventsMin) return [{ startMs: earliestTimeMs }]
    // A histogram leaves out the events that have expired but are still stored.
    const periods: Period[] = retention?.ageMs === undefined ? [] : [{ startMs: earliestTimeMs }]
    let events = Infinity
    for (const bucket of await this.#log.histogram(topic)) {
      if (events >= periodEventsMin) {
        periods.push({ startMs: bucket.start.getTime() })
        events = 0
      }
      events += bucket.count
    }
    return periods
  }

  async #load(period: Period, next: Period | undefined): Promise<Map<number, number | number[]>> {
    const sequences = new Map<number, number | number[]>()
    let [earliestMs, latestMs] = [Infinity, -Infinity]
    for await (const events of this.#readPeriod(period, next)) {
      for (const event of events) {
        const timeMs = event.time.getTime()
        earliestMs = Math.min(earliestMs, timeMs)
        latestMs = Math.max(latestMs, timeMs)
        if (event.redacted?.expired) this.#expired.add(event.sequence)
        const key = event.redacted ? redactedKey(timeMs) : digestOf(timeMs, event)
        const earlier = sequences.get(key)
        if (Array.isArray(earlier)) earlier.push(event.sequence)
        else sequences.set(key, earlier === undefined ? event.sequence : [earlier, event.sequence])
      }
    }
    for (const several of sequences.values()) if (Array.isArray(several)) several.reverse()
    period.span = [earliestMs, latestMs]
    return sequences
  }

  #readPeriod({ startMs }: Period, next: Period | undefined): AsyncGenerator<LogEvent[]> {
    const until = new Date(next?.startMs ?? this.#endMs + 1)
    const isAll = startMs === earliestTimeMs && next === undefined
    return this.#read(isAll ? {} : { since: new Date(startMs), until })
  }

  async *#read(period: ReadOptions): AsyncGenerator<LogEvent[]> {
    const { topic, last } = this.#stored
    // The import's own appends can make retention trim the topic. A period goes on then, too.
    const options: ReadOptions = {
      consistency: 'linearizable',
      expired: true,
      skipTrimmed: true,
      ...period,
    }
    for await (const events of this.#log.read(topic, options).batches())
      yield events.filter(({ id }) => id > this.#afterId && id <= last.id)
  }
}

/** An import has come to a row that the log may have in another form. */
export class LookalikeError extends InputError {}

export function lookalikeError({ topic }: InputEvent, place: string, sequence: number): InputError {
  return new LookalikeError(
    `${place} may be imported already: event #${sequence} of ${topic} has its time, and may be this row in the form that a schema or another --number-field has given it`,
    {
      advice:
        'If no run has stored any of the rows, pass only --add. To skip one row for each such event, pass --resume --allow-changed. ' +
        'For files that overlap, keep the same --number-field, and use --key-field from the first import on',
      concernsAllRows: true,
    },
  )
}

function surplusError({ topic }: InputEvent, place: string, sequence: number): InputError {
  return new InputError(
    `${place} and an earlier row with its time may both be event #${sequence} of ${topic}, in the form that a schema has given it, so the command cannot tell which of them is new`,
    {
      advice:
        'Remove all stored rows from the input, and pass only --add. ' +
        'If the topic has only the start of this same input, as after an interruption, pass --resume-after 0 in place of --resume',
      concernsAllRows: true,
    },
  )
}

/** No digest is negative. */
function redactedKey(timeMs: number): number {
  return earliestTimeMs - 1 - timeMs
}

function takeFirst(sequences: Map<number, number | number[]>, key: number): number | undefined {
  const found = sequences.get(key)
  if (!Array.isArray(found) || found.length === 1) sequences.delete(key)
  return Array.isArray(found) ? found.pop() : found
}

/** Returns the index of the last period that begins at or before a time, or -1. */
function indexAt(periods: readonly Period[], timeMs: number): number {
  let [low, high] = [0, periods.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (periods[middle]!.startMs <= timeMs) low = middle + 1
    else high = middle
  }
  return low - 1
}
