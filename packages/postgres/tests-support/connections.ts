/** Connections to a test's servers, which may crash or be replaced. */
import { Client, type ClientConfig, Pool, type PoolConfig } from 'pg'
import type { PostgresPool } from '../src/index.js'
import type { PostgresServer } from './postgres-server.js'

export type { PoolClient } from 'pg'

/** A broken connection of this pool fails its statements, and does not end the process. */
export function newPool(address: string, config: PoolConfig = {}): Pool {
  const ignore = (): void => undefined
  return new Pool({ connectionString: address, ...config })
    .on('error', ignore)
    .on('connect', (client) => client.on('error', ignore))
}

/** Pass its `Client` to a pool, to count the connections of the pool and of its probes. */
export function countedClients(): { Client: typeof Client; opened: number; closed: number } {
  const counts = {
    opened: 0,
    closed: 0,
    Client: class extends Client {
      constructor(config?: string | ClientConfig) {
        super(config)
        counts.opened++
        this.on('end', () => counts.closed++)
      }
    },
  }
  return counts
}

/** Runs a statement on a connection of its own, and returns its rows. */
export async function queryOnce<Row>(server: PostgresServer, text: string): Promise<Row[]> {
  const client = new Client(server.address)
  await client.connect()
  try {
    return (await client.query(text)).rows as Row[]
  } finally {
    await client.end()
  }
}

export interface MovablePool extends PostgresPool, AsyncDisposable {
  /** Makes later connections go to another server, as a new address of the primary's host name does. */
  moveTo(server: PostgresServer): void
}

export function movablePool(first: PostgresServer, config?: PoolConfig): MovablePool {
  const pools = [newPool(first.address, config)]
  return {
    moveTo: ({ address }) => void pools.push(newPool(address, config)),
    connect: () => pools.at(-1)!.connect(),
    [Symbol.asyncDispose]: async () => void (await Promise.all(pools.map((pool) => pool.end()))),
  }
}
