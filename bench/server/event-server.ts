import type { Durability } from '../src/durability'

/** A kind of server that stores events and listens on loopback, with its client. */
export interface ServerKind {
  name: string
  /** Starts the server on an empty directory, in its own process. */
  start(directory: string, durability: Durability): Promise<EventServer>
}

export interface EventServer {
  /** The port that the server listens on, or 0 if it does not use the network. */
  port: number
  httpPort?: number
  processId: number
  connect(): Promise<EventClient>
  /** Close the clients before you call this. */
  close(): Promise<unknown>
}

/**
 * One connection to a server, with the operations that the scenarios need. All events are in one
 * topic.
 */
export interface EventClient {
  /** Resolves once the event is as safe as the server's durability requires. */
  append(payload: Buffer): Promise<unknown>
  /**
   * Appends several events, in one call if the client supports that. Resolves once all are
   * acknowledged.
   */
  appendBatch(payloads: readonly Buffer[]): Promise<unknown>
  /** Passes the first `count` events to `see`. */
  read(count: number, see: See): Promise<void>
  /**
   * Passes all events to `see`, from the first one on, and new ones as they arrive. Rejects when
   * the client is closed.
   */
  follow(see: See): Promise<never>
  /**
   * Passes `count` events to `see`, and acknowledges each one separately. Resolves once the server
   * has processed all acknowledgements.
   */
  consume(count: number, see: See): Promise<void>
  /** The number of events that the server has. */
  count(): Promise<number>
  close(): Promise<unknown>
}

export type See = (payload: Uint8Array) => void

/**
 * How many events a read requests at a time, and how many deliveries may wait for an
 * acknowledgement.
 */
export const pageSize = 1000
