import type { EventOf, NewEvent } from 'goethe/core'

/** The topic that has everything that happens in the shop. */
export const topic = 'shop'

/** What can happen. */
export type ShopEvent = StockEvent | OrderEvent

export interface StockEvent {
  type: 'CopiesArrived'
  data: { item: string; copies: number; cents: number }
}

export interface OrderEvent {
  type: 'OrderPlaced' | 'OrderPaid' | 'OrderCancelled'
  data: Order
}

/** Every event of an order has all of this, so that its readers need no other event. */
export interface Order {
  id: string
  customer: string
  item: string
  copies: number
  /** The price of all copies. */
  cents: number
}

/** An event as the log returns it, with an id and a time. */
export type StoredEvent = EventOf<ShopEvent>

/** Adds the tags by which the shop finds the events of an order or an item. */
export function tagged(event: ShopEvent): NewEvent {
  const { type, data } = event
  const tags = type === 'CopiesArrived' ? [] : [orderTag(data.id)]
  return { type, data, tags: [...tags, itemTag(data.item)] }
}

export function orderTag(id: string): string {
  return `order:${id}`
}

export function itemTag(item: string): string {
  return `item:${item}`
}
