import { type FastifyInstance, fastify } from 'fastify'
import { ZodError, prettifyError } from 'zod'
import { Video, type VideoLog } from './events.js'
import { load, upload } from './video.js'

export function createApi(log: VideoLog): FastifyInstance {
  const app = fastify({ logger: { level: 'error' } })
  app.setErrorHandler((error, _request, reply) => {
    if (error instanceof ZodError) return reply.code(400).send({ message: prettifyError(error) })
    return reply.send(error)
  })
  app.put('/videos/:id', async ({ body, params }, reply) => {
    await upload(log, Video.parse(Object.assign({}, body, params)))
    return reply.code(202).send()
  })
  app.get('/videos/:id', async ({ params }, reply) => {
    const { id } = Video.pick({ id: true }).parse(params)
    const state = await load(log, id)
    return state.status ? state : reply.code(404).send({ message: `There is no video ${id}` })
  })
  return app
}
