import type { BasicLogApi } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

/** The topic that has everything that happens in the shop. */
export const topic = 'shop'

const name = z.string().regex(/^[\w-]{1,100}$/)
const count = z.int().min(1).max(1_000_000)

/** Copies of an item, and the price of each from now on. */
export const Copies = z.object({ item: name, copies: count, cents: count })
export type Copies = z.infer<typeof Copies>

/** Every event of an order has all of this, so that its readers need no other. `cents` is for all copies. */
export const Order = Copies.extend({ id: name, customer: z.email(), cents: z.int().min(1) })
export type Order = z.infer<typeof Order>

const ofOrder = { schema: Order, tags: ({ id, item }: Order) => [`order:${id}`, `item:${item}`] }

/** Declares what can happen, and the tags by which the shop finds it. */
export function withEvents(log: BasicLogApi) {
  return withSchemas(log, {
    CopiesArrived: { schema: Copies, tags: ({ item }) => [`item:${item}`] },
    OrderPlaced: ofOrder,
    OrderPaid: ofOrder,
    OrderCancelled: ofOrder,
  })
}

export type ShopLog = ReturnType<typeof withEvents>
