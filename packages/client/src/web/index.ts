/** A client for browsers, Deno, Bun and edge workers: it needs only `fetch`. */
export { connect } from './connect.js'
export type { WebClient } from './web-client.js'
export type { WebConnectOptions } from './options.js'
export type { WebConsumer } from './consume/web-consumer.js'
export type { RemoteCursor as WebCursor } from '../remote-cursor.js'
export * from '../log-exports.js'
