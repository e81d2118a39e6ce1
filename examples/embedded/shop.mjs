// The shop: commands append to the log, and queries read a projection. Both are in one database.
//
//     order-7   the events of one order, on which the next decision about it depends
//     orders    the events of all orders, for projections
//
// One atomic append writes to both topics, so they cannot differ.
import { EventLog, isGoetheError } from 'goethe/core'
import { decide, evolve, newOrder } from './order.mjs'
import { SalesProjection } from './sales-projection.mjs'

/** @import { ClassicLevel } from 'classic-level' */
/** @import { Order, OrderCommand, OrderEvent } from './order.mjs' */

/** How often a command is tried if other commands keep changing the same order. */
const attemptsMax = 10

export class Shop {
  /** @readonly */
  log
  /** @readonly */
  sales

  /**
   * @param {EventLog} log
   * @param {ClassicLevel} database
   */
  constructor(log, database) {
    this.log = log
    this.sales = new SalesProjection(log, database)
  }

  /** @param {ClassicLevel} database */
  static async open(database) {
    return new Shop(await EventLog.open(database), database)
  }

  /**
   * Carries out a command, and resolves with the events that it caused. Throws Refused if the order
   * does not allow the command.
   *
   * The decision depends on the events that were read. If another command appended an event in the
   * meantime, the log refuses the append because of `expect`, and the shop decides again.
   *
   * @param {OrderCommand} command
   * @returns {Promise<OrderEvent[]>}
   */
  async handle(command) {
    const topic = topicOf(command.orderId)
    for (let attempt = 1; ; attempt++) {
      const { order, version } = await this.load(command.orderId)
      const events = decide(order, command)
      const payloads = events.map((event) => JSON.stringify(event))
      try {
        await this.log.appendAll([
          { topic, payloads, expect: version },
          { topic: 'orders', payloads },
        ])
        return events
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_CONFLICT') || attempt === attemptsMax) throw error
      }
    }
  }

  /**
   * Reads the events of an order, and resolves with its state and the number of events.
   *
   * @param {string} orderId
   * @returns {Promise<{ order: Order, version: number }>}
   */
  async load(orderId) {
    /** @type {Order} */
    let order = newOrder
    let version = 0
    for await (const event of this.log.read(topicOf(orderId))) {
      order = evolve(order, /** @type {OrderEvent} */ (event.json()))
      version = event.sequence
    }
    return { order, version }
  }

  close() {
    return this.log.close()
  }
}

/** @param {string} orderId */
function topicOf(orderId) {
  return `order-${orderId}`
}
