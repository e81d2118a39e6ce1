interface Emitter {
  on?(event: 'error', listener: () => void): unknown
  listenerCount?(event: 'error'): number
}

/** A pool without a listener for errors ends the process when the server closes an idle connection. */
export function guarded<Pool extends Emitter>(pool: Pool): Pool {
  if (pool.listenerCount?.('error') === 0) pool.on?.('error', () => undefined)
  return pool
}
