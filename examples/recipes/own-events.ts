// Lets each user read one topic, which own-events.html follows. `userOf` stands for the application's login.
import type { Express, Request } from 'express'
import { type ServableLog, createHandler } from 'goethe/server'

type Login = (request: Request) => { id: number } | undefined

export async function withOwnEvents(app: Express, log: ServableLog, userOf: Login) {
  const handler = await createHandler(log, {
    authorize(request: Request) {
      const user = userOf(request)
      if (!user) return false
      const name = `user-${user.id}`
      return { name, grants: [{ topics: name, rights: ['read'] }] }
    },
  })
  app.use('/log', handler)
  return handler
}
