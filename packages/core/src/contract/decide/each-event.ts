/**
 * Passes the events of a read to a fold. A short read is collected first, and a long one is passed on as it comes, in
 * bounded memory. It yields to the event loop at intervals.
 */
import type { LogEvent } from '../api/log-event.js'
import type { EventReader } from '../api/read-api.js'
import { foldSliceMs, foldedAtOnceMax, foldBufferBytesMax, foldBufferEventsMax } from '../tuning.js'
import type { Drain } from '../read/collect-events.js'
import { nextTurn } from '../support/next-turn.js'

// The caller's clock may stand still.
declare const performance: { now(): number }

export interface EventSink {
  add(event: LogEvent): void
}

/** Resolves to false if the read was too long to hold at once. With `onlyShort`, the sink then gets nothing. */
export async function eachEvent(
  reader: EventReader,
  sink: EventSink,
  onlyShort = false,
): Promise<boolean> {
  const pace = new Pace(sink, onlyShort)
  // Goethe's readers of blocks have a faster way to short results than `batches`.
  const rest = await ('blocks' in reader
    ? (reader as { toArray(drain: Drain): Promise<LogEvent[]> }).toArray(pace)
    : drainBatches(reader, pace))
  // One response of a server can have many small events.
  if (rest.length > foldBufferEventsMax) await pace.take(rest)
  else if (rest.length > foldedAtOnceMax) await pace.add(rest)
  else for (const event of rest) sink.add(event)
  return pace.isShort
}

async function drainBatches(reader: EventReader, drain: Drain): Promise<LogEvent[]> {
  const buffered: LogEvent[] = []
  let bytes = 0
  for await (const events of reader.batches()) {
    for (const event of events) {
      buffered.push(event)
      bytes += event.payload.length
    }
    if (buffered.length > foldBufferEventsMax || bytes > foldBufferBytesMax) {
      if (!(await drain.take(buffered.splice(0)))) break
      bytes = 0
    }
  }
  return buffered
}

class Pace implements Drain {
  isShort = true
  readonly #sink: EventSink
  readonly #onlyShort: boolean
  #yieldAtMs: number | undefined

  constructor(sink: EventSink, onlyShort: boolean) {
    this.#sink = sink
    this.#onlyShort = onlyShort
  }

  async take(events: LogEvent[]): Promise<boolean> {
    this.isShort = false
    if (!this.#onlyShort) await this.add(events)
    return !this.#onlyShort
  }

  async add(events: readonly LogEvent[]): Promise<void> {
    this.#yieldAtMs ??= performance.now() + foldSliceMs
    for (let at = 0; at < events.length; at++) {
      if (at % 16 === 0 && performance.now() >= this.#yieldAtMs) {
        await nextTurn()
        this.#yieldAtMs = performance.now() + foldSliceMs
      }
      this.#sink.add(events[at]!)
    }
  }
}
