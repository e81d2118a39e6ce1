import { setTimeout as pause } from 'node:timers/promises'
import type { Client } from '@goethe/client'
import { Tally } from './tally.js'

/**
 * Options for clients whose servers restart. On a busy machine, that may take longer than a client
 * waits by default.
 */
export const patient = { deadlineMs: 100_000, connectTimeoutMs: 100_000 }

/**
 * Keeps up to `inFlight` appends of one event each in flight, until `end`. With a pause after each,
 * the servers that a test disturbs have the time to start.
 */
export class SteadyAppends {
  /** The texts of all events, in the order in which their appends started. */
  readonly texts: string[] = []
  /** The ids of acknowledged events, at the same indexes as their texts. */
  readonly ids: bigint[] = []
  readonly acknowledged = new Tally()
  readonly #log: Client
  readonly #topic: string
  #pauseMs: number
  readonly #running: Promise<unknown>
  #isEnding = false

  constructor(log: Client, topic: string, inFlight: number, pauseMs = 0) {
    this.#log = log
    this.#topic = topic
    this.#pauseMs = pauseMs
    this.#running = Promise.all(Array.from({ length: inFlight }, () => this.#run()))
  }

  /** Appends slowly until a process has started or a timeout has passed, which leaves the CPU to them. */
  async slowlyUntil(done: Promise<unknown>): Promise<void> {
    const pauseMs = this.#pauseMs
    this.#pauseMs = 200
    try {
      await done
    } finally {
      this.#pauseMs = pauseMs
    }
  }

  /** Stops, and resolves once all appends are acknowledged. */
  async end(): Promise<void> {
    this.#isEnding = true
    await this.#running
  }

  async #run(): Promise<void> {
    while (!this.#isEnding) {
      const text = `event ${this.texts.length}`
      const at = this.texts.push(text) - 1
      const { firstId } = await this.#log.append(this.#topic, Buffer.from(text))
      this.ids[at] = firstId
      this.acknowledged.add()
      if (this.#pauseMs > 0) await pause(this.#pauseMs)
    }
  }
}
