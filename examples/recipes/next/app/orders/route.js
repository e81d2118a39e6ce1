import { openLog } from '../../open-log.mjs'

/** @param {Request} request */
export async function POST(request) {
  const order = new Uint8Array(await request.arrayBuffer())
  // With middleware, Next.js cuts a body near 10 MiB, and the route gets no error.
  if (order.length > 8 * 1024 * 1024) return new Response('The order is too large', { status: 413 })
  const log = await openLog()
  return Response.json(await log.append('orders', order), { status: 201 })
}
