import type { GoetheError } from '@goethe/core'

/** The events that a client emits. It is a type alias because typed-emitter needs an index signature. */
export type ClientEventMap = {
  /** The client has connected for the first time. */
  connect: (server: { address: string }) => void
  /** The connection was lost, or the server closed it; calls wait for the next connection. */
  disconnect: (lost: { address: string; error: GoetheError }) => void
  /**
   * The client has connected again, to the same server or to another one of the given addresses.
   */
  reconnect: (server: { address: string }) => void
  close: () => void
}
