import { Projection, levelStore } from 'goethe/projections'

/** @import { EventLog } from 'goethe/core' */
/** @import { ClassicLevel } from 'classic-level' */
/** @import { OrderEvent } from './order.mjs' */

/**
 * Sums up the sales in the log's own database.
 *
 * Each step writes the sums and its position in one atomic batch. So each event counts exactly once,
 * wherever the process dies, although adding to a sum is not idempotent.
 */
export class SalesProjection {
  #projection
  #sales

  /**
   * @param {EventLog} log
   * @param {ClassicLevel} database
   */
  constructor(log, database) {
    this.#sales = levelStore(database, 'sales')
    this.#projection = new Projection(log, 'orders', {
      store: this.#sales,
      async apply(events, sales) {
        let orders = (await sales.get('paid orders')) ?? 0
        let cents = (await sales.get('paid cents')) ?? 0
        for (const event of events) {
          const fact = /** @type {OrderEvent} */ (event.json())
          if (fact.type !== 'paid') continue
          orders++
          cents += fact.cents
        }
        sales.put('paid orders', orders)
        sales.put('paid cents', cents)
      },
    })
  }

  /** Processes the events since the last call, and resolves with their number. */
  async catchUp() {
    const events = await this.#projection.lag()
    await this.#projection.catchUp()
    return events
  }

  /** @param {'paid orders' | 'paid cents'} name */
  async total(name) {
    return Number((await this.#sales.get(name)) ?? 0)
  }
}
