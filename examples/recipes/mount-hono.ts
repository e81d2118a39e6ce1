// Mounts the console at /admin/log. `isAdmin` stands for the application's login.
import { type ServableLog, createHandler } from 'goethe/server'
import type { Hono } from 'hono'

const isAdmin = ({ headers }: Request): boolean => headers.get('cookie') === 'session=admin'

export async function withHono(app: Hono, log: ServableLog) {
  const handler = await createHandler(log, {
    basePath: '/admin/log',
    authorize: (request: Request) => isAdmin(request),
  })
  app.all('/admin/log/*', (c) => handler.fetch(c.req.raw))
  return handler
}
