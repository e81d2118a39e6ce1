/**
 * Handlers can take all connections of the application's pool. Their worker could not renew its leases then, and other
 * workers would start its jobs again. So the calls of workers that wait for a full pool take turns on one connection
 * beside it. All logs on a pool share that connection, and it closes as soon as no call waits for it.
 */
import { type Client, type Factory, connectBeside, disconnect, isFactory } from './beside-pool.js'
import type { PoolCounts, PostgresConnection, PostgresPool } from './pool.js'

const spares = new WeakMap<PostgresPool, SpareConnection>()

/** Undefined unless the pool is full, and shows how it connects. */
export function spareOf(pool: PostgresPool & PoolCounts): SpareConnection | undefined {
  const { options, totalCount = 0, idleCount, ending } = pool
  const isFull = idleCount === 0 && totalCount >= (options?.max ?? Infinity)
  if (!isFull || ending || !isFactory(pool)) return undefined
  return spares.getOrInsertComputed(pool, () => new SpareConnection(pool))
}

export class SpareConnection {
  readonly #pool: Factory
  #client: Client | undefined
  /** Resolves when the last caller has released the connection. */
  #released: Promise<void> = Promise.resolve()
  #callers = 0

  constructor(pool: Factory) {
    this.#pool = pool
  }

  /** Waits for the earlier callers. Rejects if the login fails, or if the caller has no use for the connection by then. */
  async connect(isWanted: () => boolean): Promise<PostgresConnection> {
    const earlier = this.#released
    const { promise: released, resolve: onRelease } = Promise.withResolvers<void>()
    this.#released = released
    this.#callers++
    const release = (destroy = false): void => {
      if (--this.#callers === 0 || destroy) this.#close()
      onRelease()
    }
    await earlier
    try {
      if (!isWanted()) throw new Error('the call no longer needs a connection')
      return Object.assign((this.#client ??= await this.#open()), { release })
    } catch (error) {
      release()
      throw error
    }
  }

  /** The pool's hooks run too, because they may choose the role that has the log's privileges. */
  async #open(): Promise<Client> {
    const client = await connectBeside(this.#pool)
    try {
      await this.#pool.options.onConnect?.(client)
      this.#pool.emit?.('connect', client)
      return client
    } catch (error) {
      disconnect(client)
      throw error
    }
  }

  #close(): void {
    if (this.#client !== undefined) disconnect(this.#client)
    this.#client = undefined
  }
}
