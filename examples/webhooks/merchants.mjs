// Stands for the servers of all merchants, in the demo and in the tests.
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { Webhook } from 'standardwebhooks'

/**
 * Adds the merchants to the shop's table, and serves their addresses on this machine. Each webhook
 * with a valid signature goes to `receive`, which returns the status of the response.
 *
 * @param {import('pg').Pool} pool
 * @param {string[]} ids
 * @param {(merchant: string, order: number, webhookId: string) => number} receive
 */
export async function serveMerchants(pool, ids, receive) {
  const secrets = new Map(ids.map((id) => [id, randomBytes(24).toString('base64')]))

  /** @param {import('node:http').IncomingMessage} request */
  async function statusOf(request) {
    const merchant = request.url?.slice(1) ?? ''
    const headers = /** @type {Record<string, string>} */ (request.headers)
    const webhook = new Webhook(secrets.get(merchant) ?? '').verify(await text(request), headers)
    const { data } = /** @type {{ data: { number: number } }} */ (webhook)
    return receive(merchant, data.number, headers['webhook-id'] ?? '')
  }

  const server = createServer((request, response) => {
    void statusOf(request)
      .catch(() => 400)
      .then((status) => response.writeHead(status).end())
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
  for (const [id, secret] of secrets) {
    const url = `http://127.0.0.1:${port}/${id}`
    await pool.query('insert into merchants values ($1, $2, $3)', [id, url, secret])
  }
  return server
}
