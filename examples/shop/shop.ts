import { type EventLogApi, type EventQuery, isGoetheError } from 'goethe/core'
import { cancel, pay, place } from './decisions.js'
import {
  type Order,
  type OrderEvent,
  type ShopEvent,
  itemTag,
  orderTag,
  tagged,
  topic,
} from './events.js'

/** The commands of the shop. They reject with Refused if a rule does not allow them. */
export class Shop {
  readonly #log: EventLogApi

  constructor(log: EventLogApi) {
    this.#log = log
  }

  /** Adds copies of an item. From now on, each copy costs this much. */
  async addCopies(item: string, copies: number, cents: number): Promise<void> {
    await this.#log.append(topic, tagged({ type: 'CopiesArrived', data: { item, copies, cents } }))
  }

  place(order: Omit<Order, 'cents'>): Promise<Order> {
    const match = [{ tags: [orderTag(order.id)] }, { tags: [itemTag(order.item)] }]
    return this.#decide(match, (events) => place(events, order))
  }

  pay(id: string, cents: number): Promise<Order> {
    return this.#decide({ tags: [orderTag(id)] }, (events) => pay(events, id, cents))
  }

  cancel(id: string): Promise<Order> {
    return this.#decide({ tags: [orderTag(id)] }, (events) => cancel(events, id))
  }

  /**
   * Reads the events that match, and appends what `decide` makes of them. If another event that
   * matches was faster, the log refuses the append, and the shop decides again. The read is
   * linearizable, because a member of a cluster may be behind, and a decision would be out of date.
   */
  async #decide(match: EventQuery, decide: (events: ShopEvent[]) => OrderEvent): Promise<Order> {
    for (;;) {
      const read = this.#log.read<ShopEvent>(topic, { match, consistency: 'linearizable' })
      const events = await read.toArray()
      const event = decide(events)
      try {
        await this.#log.append(topic, tagged(event), {
          unless: { match, after: events.at(-1)?.id },
        })
        return event.data
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_CONFLICT')) throw error
      }
    }
  }
}
