import { mustEqual } from '../src/measure'

export interface OrderEvent {
  type: string
  data: { order: number; step: number; [field: string]: unknown }
}

const types = ['OrderPlaced', 'ItemAdded', 'AddressChanged', 'OrderPaid', 'OrderShipped']

/** Creates an event with about 180 bytes of JSON. As in real data, some fields vary and others repeat. */
export function orderEvent(order: number, step: number): OrderEvent {
  const ofOrder = scrambled(order)
  const ofEvent = scrambled(ofOrder + step)
  return {
    type: types[step % types.length]!,
    data: {
      order,
      step,
      customer: `customer-${ofOrder % 10_000}`,
      article: ofEvent.toString(36),
      cents: ofEvent % 25_000,
      currency: 'EUR',
      payment: 'card',
      delivery: { street: `Ackerwand ${ofOrder % 100}`, city: 'Weimar', country: 'DE' },
    },
  }
}

/** Throws unless these are the first `count` events of the order. */
export function mustBeOrder(order: number, events: readonly OrderEvent[], count: number): void {
  mustEqual('Events of an order', events.length, count)
  events.forEach(({ data }, step) => {
    mustEqual('Order of an event', data.order, order)
    mustEqual('Step of an event', data.step, step)
  })
}

const scrambled = (value: number) => Math.imul(value ^ 0x5bd1e995, 0x85ebca6b) >>> 0
