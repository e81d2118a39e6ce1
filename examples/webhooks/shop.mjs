// The shop's side: it stores an order together with its webhook.
import { errorOfCommit } from 'goethe/postgres'
import { Pool } from 'pg'

/** @param {import('pg').PoolConfig} config */
export function openPool(config) {
  const pool = new Pool(config)
  // Without these listeners, a restart of the database ends the process.
  pool.on('error', (error) => console.error(error.message))
  pool.on('connect', (client) => client.on('error', () => {}))
  return pool
}

/**
 * @param {import('goethe/postgres').PostgresLog} log
 * @param {Pool} pool
 * @param {string} merchant
 * @param {number} number
 */
export async function placeOrder(log, pool, merchant, number) {
  const client = await pool.connect()
  try {
    //#region
    await client.query('begin')
    await client.query('insert into orders values ($1, $2)', [merchant, number])
    const event = { type: 'order.placed', tags: [`merchant:${merchant}`], data: { number } }
    await log.within(client).append('webhooks', event)
    await client.query('commit') // the row and the event, or neither
    //#endregion
  } catch (error) {
    await client.query('rollback').catch(() => {}) // fails if the connection is lost
    throw errorOfCommit(error)
  } finally {
    client.release()
  }
}
