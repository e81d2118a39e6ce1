/** The load: each customer starts an order, pays it, and waits for its result. Each also books a trip that fails. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Orders, orders, tagOf } from './orders.js'
import type { Log } from './ways.js'

/** A round has a fixed amount of work, however long its recovery takes. */
export const ordersInRound = 12

/** The orders begin one after the other, so that a kill meets them at different operations. */
const distanceMs = 100

export class Customers implements AsyncDisposable {
  /** By the numbers of the orders. */
  readonly results: unknown[] = []
  /** The ids of the runs that have no result yet. */
  readonly open = new Set<string>()
  #log: Log
  #flows: Orders

  /** The customers close the log in the end. */
  constructor(log: Log) {
    this.#log = log
    this.#flows = orders(log)
  }

  get log(): Log {
    return this.#log
  }

  /** Closes the log, and goes on with a new one. */
  async reopen(open: () => Promise<Log>): Promise<void> {
    await this.#log[Symbol.asyncDispose]()
    this.#log = await open()
    this.#flows = orders(this.#log)
  }

  /** Resolves when all orders of the round have their results. */
  async order(round: number): Promise<void> {
    const ordering = Array.from({ length: ordersInRound }, async (_, at) => {
      await sleep(at * distanceMs)
      const order = round * ordersInRound + at
      await Promise.all([this.#orderOne(order), this.#bookTrip(order)])
    })
    await Promise.all(ordering)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#log[Symbol.asyncDispose]()
  }

  async #bookTrip(order: number): Promise<void> {
    const id = `trip-${order}`
    await this.#flows.start('trip', id, order)
    this.open.add(id)
    await assert.rejects(this.#flows.result(id), { message: 'No car' })
    this.open.delete(id)
  }

  /** Every other payment comes before its wait. The others come after it, so they need the router. */
  async #orderOne(order: number): Promise<void> {
    const id = `order-${order}`
    await this.#flows.start('fulfil', id, order)
    this.open.add(id)
    if (order % 2 === 1) {
      for await (const { waits } of this.#flows.follow(id)) {
        if (waits.some(({ name }) => name === 'paid')) break
      }
    }
    await this.#log.append('payments', { type: 'Paid', tags: [tagOf(order)], data: order })
    this.results[order] = await this.#flows.result(id)
    this.open.delete(id)
  }
}
