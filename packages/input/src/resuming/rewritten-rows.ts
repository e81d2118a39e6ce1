/** Finds the events that have the values of a row in other bytes, as after --number-field or a schema. */
import type { EventLogApi, LogEvent } from '@goethe/core'
import type { InputEvent } from '../events/new-event.js'
import { hasSameContent, isSchemaOutput, roughDigestOf } from '../events/row-content.js'

const pageEventsMax = 100

export class RewrittenRows {
  readonly #log: EventLogApi
  /** The sequences of the events in ascending order, by their rough digests. */
  readonly #sequences = new Map<number, Set<number> | number>()
  /** The times and types of the outputs of schemas. */
  readonly #outputs = new Set<string>()
  #page: LogEvent[] = []

  constructor(log: EventLogApi) {
    this.#log = log
  }

  add(event: LogEvent): void {
    const { sequence } = event
    const timeMs = event.time.getTime()
    const isOutput = isSchemaOutput(event)
    if (isOutput) this.#outputs.add(`${timeMs} ${event.type}`)
    const digest = roughDigestOf(timeMs, event, !isOutput)
    const earlier = this.#sequences.get(digest)
    if (typeof earlier === 'object') earlier.add(sequence)
    else
      this.#sequences.set(digest, earlier === undefined ? sequence : new Set([earlier, sequence]))
  }

  /** Removes and returns the first event with the time and the values of the row. */
  async take(row: InputEvent, timeMs: number): Promise<LogEvent | undefined> {
    for (const withTags of this.#outputs.size > 0 ? [false, true] : [true]) {
      const digest = roughDigestOf(timeMs, row, withTags)
      const found = this.#sequences.get(digest) ?? new Set<number>()
      for (const sequence of typeof found === 'number' ? [found] : found) {
        const event = await this.#eventAt(row.topic, sequence)
        if (event === undefined || !hasSameContent(row, event)) continue
        if (typeof found === 'number') this.#sequences.delete(digest)
        else found.delete(sequence)
        return event
      }
    }
    return undefined
  }

  /** Whether a schema has made an event with the time and the type of the row. */
  hasOutputLike(row: InputEvent, timeMs: number): boolean {
    return this.#outputs.has(`${timeMs} ${row.attributes?.type}`)
  }

  /** The rows may come in either direction, so a page has fixed bounds. */
  async #eventAt(topic: string, sequence: number): Promise<LogEvent | undefined> {
    const isWanted = (event: LogEvent): boolean => event.sequence === sequence
    if (!this.#page.some(isWanted)) {
      const from = sequence - ((sequence - 1) % pageEventsMax)
      this.#page = await this.#log
        .read(topic, { from, limit: pageEventsMax, consistency: 'linearizable', expired: true })
        .toArray()
    }
    return this.#page.find(isWanted)
  }
}
