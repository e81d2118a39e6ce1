/** Serves the console: a page that shows the log. The page needs no rights, but what it asks for does. */
import { createHash } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import { checkHosts } from '../access/host.js'

/** The page uses only its own files, and no other site may show it. */
const headers = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'cross-origin-opener-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  // The browser asks each time whether its copy is the newest.
  'cache-control': 'no-cache',
  vary: 'accept-encoding',
}

const paths = [
  '/',
  '/console/page.js',
  '/console/workflows.js',
  '/console/page.css',
  '/console/icon.svg',
]

/** A file as it is sent. */
interface SentFile {
  readonly type: string
  readonly text: string
  readonly packed: Buffer
  readonly tag: string
}

export async function consoleRoutes(app: FastifyInstance, context: ServerContext): Promise<void> {
  checkHosts(app, context)
  let files: Promise<ReadonlyMap<string, SentFile>> | undefined
  const send = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    // The framework takes `GET *` for a request of the root.
    if (request.raw.url === '*') {
      reply.callNotFound()
      return reply
    }
    files ??= loadFiles()
    const { type, text, packed, tag } = (await files).get(request.routeOptions.url!)!
    void reply.headers({ ...headers, etag: tag })
    if (request.headers['if-none-match'] === tag) return reply.code(304).send()
    const isPacked = request.headers['accept-encoding']?.includes('gzip') === true
    if (isPacked) void reply.header('content-encoding', 'gzip')
    return reply.type(type).send(isPacked ? packed : text)
  }
  for (const path of paths) {
    app.get(path, { schema: { hide: true } }, send)
  }
}

/** Most servers never show the page, so they load it with the first request. */
async function loadFiles(): Promise<ReadonlyMap<string, SentFile>> {
  const { pageFiles } = await import('@goethe/console')
  return new Map(
    [...pageFiles].map(([path, { type, text }]) => {
      const tag = `"${createHash('sha256').update(text).digest('base64url').slice(0, 22)}"`
      return [path, { type, text, packed: gzipSync(text), tag }]
    }),
  )
}
