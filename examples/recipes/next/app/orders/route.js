import { openLog } from '../../open-log.mjs'

/** @param {Request} request */
export async function POST(request) {
  const log = await openLog()
  return Response.json(await log.append('orders', await request.text()), { status: 201 })
}
