import { EventEmitter, once } from 'node:events'

/** The number of appends in flight. */
export const inFlight = 20

/**
 * Appends 0, 1, 2 … and remembers each acknowledged number. It needs no code for a change of
 * leader.
 */
export class Producer extends EventEmitter {
  /**
   * Maps each acknowledged number to the id of its event.
   *
   * @type {Map<number, bigint>}
   */
  acknowledged = new Map()
  #next = 0
  #isStopping = false
  #running

  /**
   * @param {import('goethe/client').Client} log
   * @param {string} topic
   */
  constructor(log, topic) {
    super()
    this.#running = Promise.all(Array.from({ length: inFlight }, () => this.#run(log, topic)))
    // `acknowledges` and `stop` report a failure. This prevents an unhandled rejection before that.
    this.#running.catch(() => undefined)
  }

  /**
   * Resolves once `count` appends are acknowledged. Rejects when an append fails.
   *
   * @param {number} count
   */
  async acknowledges(count) {
    while (this.acknowledged.size < count) {
      await Promise.race([once(this, 'acknowledged'), this.#running])
    }
  }

  /** Starts no more appends, and resolves once those in flight are acknowledged. */
  async stop() {
    this.#isStopping = true
    await this.#running
  }

  /**
   * @param {import('goethe/client').Client} log
   * @param {string} topic
   */
  async #run(log, topic) {
    while (!this.#isStopping) {
      const number = this.#next++
      const { firstId } = await log.append(topic, Buffer.from(`${number}`))
      this.acknowledged.set(number, firstId)
      this.emit('acknowledged')
    }
  }
}
