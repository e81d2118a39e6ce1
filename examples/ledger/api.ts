import { type FastifyInstance, type FastifyRequest, fastify } from 'fastify'
import { ZodError, prettifyError, z } from 'zod'
import { Refused, UnknownAccount, availableOf, loadAccount } from './account.ts'
import { cancelOrder, captureHold, deposit, placeHold, placeOrder, transfer } from './commands.ts'
import {
  Deposit,
  Hold,
  Id,
  type Ledger,
  OfAccount,
  Order,
  Owner,
  Payment,
  Reference,
} from './events.ts'
import { eraseOwner, openAccount, ownerOf } from './owners.ts'
import { statementOf } from './statement.ts'

const KeyHeader = z.object({ 'idempotency-key': Id })
const Page = z.object({
  before: z.coerce
    .bigint()
    .positive()
    .lt(2n ** 63n)
    .optional(),
  limit: z.coerce.number().int().min(1).max(100).default(20),
})

/** The HTTP API. The schemas of the events also check the requests. */
export function createApi(log: Ledger): FastifyInstance {
  const app = fastify({ logger: { level: 'error' } })
  app.setErrorHandler((error, _request, reply) => {
    if (error instanceof ZodError) return reply.code(400).send({ message: prettifyError(error) })
    if (error instanceof UnknownAccount) reply.code(404)
    if (error instanceof Refused) reply.code(409)
    return reply.send(error)
  })

  const path = '/accounts/:account'
  app.post(path, (request) => openAccount(log, parse(Owner, request), keyOf(request)))
  app.post(`${path}/deposits`, (request) => deposit(log, parse(Deposit, request)))
  app.post(`${path}/transfers`, (request) => transfer(log, parse(Payment, request)))
  app.post(`${path}/holds`, (request) => placeHold(log, parse(Hold, request)))
  app.post(`${path}/holds/:id/capture`, ({ params }) => captureHold(log, Reference.parse(params)))
  app.post(`${path}/orders`, (request) => placeOrder(log, parse(Order, request)))
  app.delete(`${path}/orders/:id`, ({ params }) => cancelOrder(log, Reference.parse(params)))
  app.delete(`${path}/owner`, async ({ params }) => {
    const { account } = OfAccount.parse(params)
    await loadAccount(log, account)
    await eraseOwner(log, account)
  })
  app.get(path, async ({ params }) => {
    const { account } = OfAccount.parse(params)
    const state = await loadAccount(log, account)
    const name = await ownerOf(log, account)
    return { name, balance: state.balance, available: availableOf(state) }
  })
  app.get(`${path}/statement`, async ({ params, query }) => {
    const { account } = OfAccount.parse(params)
    await loadAccount(log, account)
    return statementOf(log, account, Page.parse(query))
  })
  return app
}

function parse<Fields>(schema: z.ZodType<Fields>, request: FastifyRequest): Fields {
  return schema.parse(Object.assign({}, request.body, request.params, { id: keyOf(request) }))
}

function keyOf({ headers }: FastifyRequest): string {
  return KeyHeader.parse(headers)['idempotency-key']
}
