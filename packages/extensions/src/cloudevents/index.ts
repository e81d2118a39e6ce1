/** Converts between CloudEvents, as JSON or as HTTP headers, and the events of a log. */
export type { Attributes } from './cloud-event.js'
export { attributesOfHeaders, headersOfAttributes } from './http-headers.js'
export { cloudEventOfJson, jsonOfCloudEvent, withBytes } from './json-format.js'
export { cloudEventOf, newEventOf } from './log-event.js'
export { cloudEventType } from './media-type.js'
