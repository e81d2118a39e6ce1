export { type GoetheEventStoreOptions, getGoetheEventStore } from './event-store.js'
export type {
  GoetheConsumerOptions,
  GoetheEventConsumer,
  GoetheEventStore,
  GoetheHandlerContext,
} from './event-store-api.js'
export type {
  GoetheReadEvent,
  GoetheReadEventMetadata,
  GoetheRedactedEvent,
} from './recorded-event.js'
