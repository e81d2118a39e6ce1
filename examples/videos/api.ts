import { type FastifyInstance, fastify } from 'fastify'
import { UnknownRunError } from 'goethe/workflows'
import { ZodError, prettifyError } from 'zod'
import { Video } from './events.ts'
import type { VideoFlows } from './video.ts'

export function createApi(flows: VideoFlows): FastifyInstance {
  const app = fastify({ logger: { level: 'error' } })
  app.setErrorHandler((error, _request, reply) => {
    if (error instanceof ZodError) return reply.code(400).send({ message: prettifyError(error) })
    if (error instanceof UnknownRunError)
      return reply.code(404).send({ message: `There is no video ${error.id}` })
    return reply.send(error)
  })
  app.put('/videos/:id', async ({ body, params }, reply) => {
    const video = Video.parse(Object.assign({}, body, params))
    await flows.start('produce', video.id, video)
    return reply.code(202).send()
  })
  app.get('/videos/:id', async ({ params }) => {
    const { result, error } = await flows.describe(Video.pick({ id: true }).parse(params).id)
    return result ?? { status: error ? 'Failed' : 'Processing', reason: error?.message }
  })
  return app
}
