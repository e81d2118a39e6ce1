import { createPool, openPostgresLog } from 'goethe/postgres'

/**
 * Opens the log of each tenant. The logs in one database share a pool.
 *
 * @param {Record<string, string>} addresses the address of each tenant's database
 */
export async function openTenants(addresses) {
  const pools = new Map()
  /** @type {Map<string, import('goethe/postgres').PostgresLog>} */
  const logs = new Map()
  async function close() {
    await Promise.all([...logs.values()].map((log) => log.close()))
    await Promise.all([...pools.values()].map((pool) => pool.end()))
  }

  try {
    for (const [tenant, address] of Object.entries(addresses)) {
      //#region
      if (!pools.has(address)) pools.set(address, await createPool(address))
      // An outdated address must fail, and must not lead to a new, empty log.
      const options = { schema: tenant, createSchema: false }
      const log = await openPostgresLog(pools.get(address), options)
      //#endregion
      log.on('error', (error) => console.error(`The log of ${tenant}: ${error.message}`))
      logs.set(tenant, log)
    }
  } catch (error) {
    await close()
    throw error
  }
  return { logs, close }
}
