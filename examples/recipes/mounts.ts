// Each function mounts the console at /admin/log. `isAdmin` stands for the application's login.
import { type IncomingHttpHeaders, type RequestListener, createServer } from 'node:http'
import type { Express, Request } from 'express'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { type ServableLog, createHandler } from 'goethe/server'
import type Koa from 'koa'

const isAdmin = ({ headers }: { headers: IncomingHttpHeaders }): boolean =>
  headers.cookie === 'session=admin'

export async function withExpress(app: Express, log: ServableLog) {
  const handler = await createHandler(log, { authorize: (request: Request) => isAdmin(request) })
  app.use('/admin/log', handler) // after your sessions, and before your body parsers
  return handler
}

export async function withFastify(app: FastifyInstance, log: ServableLog) {
  const handler = await createHandler(log, {
    basePath: '/admin/log',
    authorize: (request: FastifyRequest) => isAdmin(request),
  })
  await app.register(async (routes) => {
    // The handler reads the bodies itself.
    routes.removeAllContentTypeParsers()
    routes.addContentTypeParser('*', (_request, _body, done) => done(null))
    routes.all('/admin/log', handler)
    routes.all('/admin/log/*', handler)
  })
  app.addHook('preClose', () => handler.close())
  return handler
}

export async function withNode(yourRoutes: RequestListener, log: ServableLog) {
  const handler = await createHandler(log, { basePath: '/admin/log', authorize: isAdmin })
  const server = createServer((request, response) => {
    handler(request, response, () => yourRoutes(request, response))
  })
  return { handler, server }
}

export async function withKoa(app: Koa, log: ServableLog) {
  const handler = await createHandler(log, {
    basePath: '/admin/log',
    authorize: (request: Koa.Request) => isAdmin(request.ctx),
  })
  app.use(async (ctx, next) => {
    if (!`${ctx.path}/`.startsWith('/admin/log/')) return next()
    ctx.respond = false // the handler answers
    handler(ctx.request, ctx.res)
  })
  return handler
}
