import { type FastifyInstance, type FastifyRequest, fastify } from 'fastify'
import { ZodError, prettifyError } from 'zod'
import { Copies, Order, type ShopLog } from './events.ts'
import type { OrderTable } from './order-list.ts'
import { Refused, addCopies, cancel, pay, place } from './shop.ts'

/** The HTTP API. The schemas of the events also check the requests. */
export function createApi(log: ShopLog, table: OrderTable<unknown>): FastifyInstance {
  const app = fastify({ logger: { level: 'error' } })
  app.setErrorHandler((error, _request, reply) => {
    if (error instanceof ZodError) return reply.code(400).send({ message: prettifyError(error) })
    if (error instanceof Refused) reply.code(409)
    return reply.send(error)
  })

  app.post('/items/:item/copies', async (request, reply) => {
    await addCopies(log, Copies.parse(fieldsOf(request)))
    return reply.code(204).send()
  })
  // The client chooses the id. So a request that it repeats does not place a second order.
  app.put('/orders/:id', async (request, reply) => {
    const wanted = Order.omit({ cents: true }).parse(fieldsOf(request))
    return reply.code(201).send(await place(log, wanted))
  })
  app.post('/orders/:id/payment', (request) => {
    const { id, cents } = Order.pick({ id: true, cents: true }).parse(fieldsOf(request))
    return pay(log, id, cents)
  })
  app.delete('/orders/:id', ({ params }) => cancel(log, Order.pick({ id: true }).parse(params).id))
  app.get('/orders', ({ query }) =>
    table.ordersOf(Order.pick({ customer: true }).parse(query).customer),
  )
  return app
}

function fieldsOf({ body, params }: FastifyRequest): object {
  return Object.assign({}, body, params)
}
