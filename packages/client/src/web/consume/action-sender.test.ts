import { expect, test } from 'vitest'
import { checkWebOptions } from '../options.js'
import { Requests } from '../requests.js'
import { ActionSender } from './action-sender.js'
import type { WebDelivery } from './web-delivery.js'

test.each([
  ['a gateway', 403, true, 'No such route'],
  ['a gateway', 404, true, 'No such route'],
  ['a gateway', 405, true, 'No such route'],
  ['a gateway', 501, true, 'No such route'],
  ['the server', 403, false, JSON.stringify({ code: 'GOETHE_FORBIDDEN', detail: 'No permission' })],
])('after %s has refused a check with %i, the jobs go on: %s', async (_, status, goesOn, body) => {
  const fetch = async (url: unknown) =>
    String(url).endsWith('/check') ? new Response(body, { status }) : Response.json({ expired: [] })
  expect(await checksWith(fetch)).toEqual([goesOn, goesOn])
})

test('the jobs stop if a gateway refuses the other routes too', async () => {
  expect(await checksWith(async () => new Response('', { status: 404 }))).toEqual([false, false])
})

/** The second check comes after requests may have worked. */
async function checksWith(fetch: (url: unknown) => Promise<Response>): Promise<boolean[]> {
  const requests = new Requests(['http://127.0.0.1:1338'], checkWebOptions({ fetch }))
  const sender = new ActionSender(requests, new AbortController().signal, 30_000)
  const deliveries = [{ token: 'job' } as WebDelivery]
  const results = [await sender.check(deliveries), await sender.check(deliveries)]
  requests.close()
  return results
}
