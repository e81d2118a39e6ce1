export { type EventBatches, type EventStreamOptions, toEventStream } from './to-event-stream.js'
