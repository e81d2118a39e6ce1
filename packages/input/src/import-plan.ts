/**
 * Decides what an import does with each event: skip it because an earlier run has appended it, or
 * append it on the condition that exactly the events before it are in the log. Also checks that
 * times do not go back.
 */
import { isDeepStrictEqual } from 'node:util'
import { type EventLogApi, isGoetheError } from '@goethe/core'
import type { InputEvent } from './new-event.js'
import { InputError } from './input-error.js'

interface ImportPlanOptions {
  /** The topic's existing events come from an earlier run of this import. */
  resume: boolean
  /** The import adds to existing events from elsewhere. */
  add: boolean
  /** Times may be earlier than the last event. */
  allowLate: boolean
  /** The events come sorted by their times. */
  sort?: boolean
}

interface TopicProgress {
  /** How many events the topic had when the import began. */
  there: number
  /** How many events of the topic the input had so far. */
  seen: number
}

export class ImportPlan {
  skipped = 0
  readonly #log: EventLogApi
  readonly #options: ImportPlanOptions
  readonly #topics = new Map<string, TopicProgress>()
  #lastTime: bigint | undefined
  #begun = false

  constructor(log: EventLogApi, options: ImportPlanOptions) {
    this.#log = log
    this.#options = options
  }

  /**
   * Returns the last sequence that the topic must have for the event to be appended, or undefined
   * to skip the event.
   */
  async expectationFor(event: InputEvent, where: string): Promise<number | undefined> {
    const topic = this.#topics.get(event.topic) ?? (await this.#begin(event.topic))
    topic.seen++
    if (this.#options.resume && topic.seen <= topic.there) {
      if (topic.seen === topic.there) await this.#checkSame(event, topic.there, where)
      this.skipped++
      // The event is already in the log, and the times after it continue from there.
      this.#lastTime = event.time
      return undefined
    }
    await this.#checkTime(event, where)
    return this.#options.resume ? topic.seen - 1 : topic.there + topic.seen - 1
  }

  async #begin(name: string): Promise<TopicProgress> {
    const there = await this.#log.describe(name).then(
      ({ last }) => last.sequence,
      (error: unknown) => {
        if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return 0
        throw error
      },
    )
    if (there > 0 && !this.#options.resume && !this.#options.add) {
      throw new InputError(`The topic ${name} already has events, up to #${there}`, {
        advice:
          'To continue an interrupted import, pass --resume. To append to other events, pass --add' +
          this.#adviceOnSort,
      })
    }
    const topic = { there, seen: 0 }
    this.#topics.set(name, topic)
    return topic
  }

  /** Detects another input, because the import would silently skip some of its events. */
  async #checkSame(event: InputEvent, sequence: number, where: string): Promise<void> {
    const { topic } = event
    const there = await this.#log.seek(topic, sequence)
    if (there === undefined || there.sequence !== sequence) return
    if (isDeepStrictEqual(contentOf(there), contentOf(event))) return
    throw new InputError(
      `${where} differs from event #${sequence} of ${topic} in the log: this is not the input of the ` +
        'interrupted import',
      {
        advice:
          'To append the whole input after the existing events, pass --add instead of --resume' +
          this.#adviceOnSort,
      },
    )
  }

  async #checkTime({ time }: InputEvent, where: string): Promise<void> {
    if (time === undefined || this.#options.allowLate) return
    // An earlier run without sorting may have stored later events than those that this one has skipped so far.
    const followsLog = !this.#begun && (this.#lastTime === undefined || this.#options.sort === true)
    if (followsLog) this.#lastTime = await this.#lastTimeOfLog()
    this.#begun = true
    if (this.#lastTime !== undefined && time < this.#lastTime) {
      const remedy = followsLog
        ? 'The log already has that later event. Import into a new log'
        : 'Import into a new log with --sort, which orders the input by time'
      throw new InputError(
        `${where} has the time ${dateText(time)}, which is before the previous event ` +
          `(${dateText(this.#lastTime)}), but ids always increase`,
        {
          advice: `${remedy}, or pass --allow-late: then such events get the next free id`,
        },
      )
    }
    this.#lastTime = time
  }

  get #adviceOnSort(): string {
    return this.#options.sort ? '. If the first attempt had no --sort, import into a new log' : ''
  }

  async #lastTimeOfLog(): Promise<bigint | undefined> {
    try {
      const [last] = await this.#log.read('*', { reverse: true, limit: 1 }).toArray()
      // Events with the same time get consecutive nanoseconds, so the id is rounded down to a
      // millisecond.
      return last === undefined ? undefined : (last.id / 1_000_000n) * 1_000_000n
    } catch (error) {
      // A caller who may append to a topic does not always have the right to read the whole log.
      if (isGoetheError(error, 'GOETHE_FORBIDDEN')) return undefined
      throw error
    }
  }
}

function dateText(time: bigint): string {
  return new Date(Number(time / 1_000_000n)).toISOString()
}

/** Returns what an import stores of an event. */
function contentOf({ payload, attributes }: Pick<InputEvent, 'payload' | 'attributes'>): unknown {
  const { type, tags, metadata } = attributes ?? {}
  return [Buffer.from(payload), type, tags, metadata]
}
