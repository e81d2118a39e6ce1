/** The socket of a client of `pg`. Other drivers and runtimes may lack any part of it. */
export interface Socket {
  on?(event: 'data' | 'finish', listener: () => void): unknown
  off?(event: 'data', listener: () => void): unknown
  destroy?(): unknown
}

export function socketOf(client: object): Socket | undefined {
  return (client as { connection?: { stream?: Socket } }).connection?.stream
}

/**
 * Makes a connected client close its socket as soon as it has sent its last message. `pg` would wait for the server to
 * close it. On a silent connection, that keeps the process alive, and the pool's `end()` pending, for a quarter of an hour.
 */
export function skipWaitAtEnd(client: object): void {
  const socket = socketOf(client)
  socket?.on?.('finish', () => socket.destroy?.())
}
