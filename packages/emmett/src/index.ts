export type { GoetheEventConsumer, GoetheHandlerContext } from './event-consumer.js'
export { getGoetheEventStore } from './event-store.js'
export type { GoetheEventStore, GoetheEventStoreOptions } from './event-store.js'
export type {
  GoetheReadEvent,
  GoetheReadEventMetadata,
  GoetheRedactedEvent,
} from './recorded-event.js'
