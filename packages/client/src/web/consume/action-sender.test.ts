import { expect, test } from 'vitest'
import { checkWebOptions } from '../options.js'
import { Requests } from '../requests.js'
import { ActionSender } from './action-sender.js'
import type { WebDelivery } from './web-delivery.js'

test.each([
  ['a gateway', 403, true, 'No such route'],
  ['a gateway', 405, true, 'No such route'],
  ['the server', 403, false, JSON.stringify({ code: 'GOETHE_FORBIDDEN', detail: 'No permission' })],
])('after %s has refused a check with %i, the jobs go on: %s', async (_, status, goesOn, body) => {
  const fetch = async () => new Response(body, { status })
  const requests = new Requests(['http://127.0.0.1:1338'], checkWebOptions({ fetch }))
  const sender = new ActionSender(requests, new AbortController().signal, 30_000)
  expect(await sender.check([{ token: 'job' } as WebDelivery])).toBe(goesOn)
  requests.close()
})
