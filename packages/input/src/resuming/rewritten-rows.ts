/**
 * Finds the events that may be a row of the input in other bytes, because --number-field or a server's schema has
 * rewritten it. A row "takes" its event, which removes that event from the index, so that each one stands for one row.
 * An *output* is an event whose payload is what a schema has made of the given one.
 */
import type { EventLogApi, LogEvent } from '@goethe/core'
import type { InputEvent } from '../events/new-event.js'
import { isSchemaOutput, roughDigestOf } from '../events/row-content.js'

const pageEventsMax = 100

/** Sequences in ascending order. */
type Index<Key> = Map<Key, Set<number> | number>

type EventTest = (event: LogEvent) => boolean

export class RewrittenRows {
  readonly #log: EventLogApi
  /** The events by a hash of their values, which ignores how those are written. */
  readonly #byValues: Index<number> = new Map()
  /** The outputs of schemas by their times and types. */
  readonly #outputs: Index<string> = new Map()
  /** The same for the outputs that a row has taken, although it may be another row. */
  readonly #doubtful: Index<string> = new Map()
  /** The events that have been read for the rows of one time. */
  readonly #events = new Map<number, LogEvent>()
  #timeMs: number | undefined

  constructor(log: EventLogApi) {
    this.#log = log
  }

  add(event: LogEvent): void {
    const timeMs = event.time.getTime()
    const isOutput = isSchemaOutput(event)
    if (isOutput) addTo(this.#outputs, `${timeMs} ${event.type}`, event.sequence)
    addTo(this.#byValues, roughDigestOf(timeMs, event, !isOutput), event.sequence)
  }

  /** Removes and returns the first event that passes a test, among those with the time and about the values of the row. */
  async takeByValues(
    row: InputEvent,
    timeMs: number,
    test: EventTest,
  ): Promise<LogEvent | undefined> {
    for (const withTags of this.#outputs.size > 0 ? [false, true] : [true]) {
      const digest = roughDigestOf(timeMs, row, withTags)
      const event = await this.#take(this.#byValues, digest, row.topic, timeMs, test)
      if (event !== undefined) return event
    }
    return undefined
  }

  /** The same, among the outputs of schemas with the time and the type of the row. */
  takeOutput(row: InputEvent, timeMs: number, test: EventTest): Promise<LogEvent | undefined> {
    return this.#take(this.#outputs, keyOf(row, timeMs), row.topic, timeMs, test)
  }

  addDoubtful(row: InputEvent, timeMs: number, sequence: number): void {
    addTo(this.#doubtful, keyOf(row, timeMs), sequence)
  }

  takeDoubtful(row: InputEvent, timeMs: number, test: EventTest): Promise<LogEvent | undefined> {
    return this.#take(this.#doubtful, keyOf(row, timeMs), row.topic, timeMs, test)
  }

  async #take<Key>(
    index: Index<Key>,
    key: Key,
    topic: string,
    timeMs: number,
    test: EventTest,
  ): Promise<LogEvent | undefined> {
    const found = index.get(key) ?? new Set<number>()
    for (const sequence of typeof found === 'number' ? [found] : found) {
      const event = this.#events.get(sequence) ?? (await this.#read(topic, sequence, timeMs))
      if (event === undefined || !test(event)) continue
      if (typeof found === 'number') index.delete(key)
      else found.delete(sequence)
      return event
    }
    return undefined
  }

  /** The rows may come in either direction, so a page has fixed bounds. */
  async #read(topic: string, sequence: number, timeMs: number): Promise<LogEvent | undefined> {
    if (timeMs !== this.#timeMs) this.#events.clear()
    this.#timeMs = timeMs
    const from = sequence - ((sequence - 1) % pageEventsMax)
    const options = {
      from,
      limit: pageEventsMax,
      consistency: 'linearizable',
      expired: true,
    } as const
    for (const event of await this.#log.read(topic, options).toArray())
      this.#events.set(event.sequence, event)
    return this.#events.get(sequence)
  }
}

function keyOf({ attributes }: InputEvent, timeMs: number): string {
  return `${timeMs} ${attributes?.type}`
}

function addTo<Key>(index: Index<Key>, key: Key, sequence: number): void {
  const earlier = index.get(key)
  if (typeof earlier === 'object') earlier.add(sequence)
  else index.set(key, earlier === undefined ? sequence : new Set([earlier, sequence]))
}
