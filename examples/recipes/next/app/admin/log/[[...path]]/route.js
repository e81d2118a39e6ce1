import { createHandler } from 'goethe/server'
import { isAdmin } from '../../../../login.mjs'
import { openLog, stopping } from '../../../../open-log.mjs'

/** @type {typeof globalThis & { logHandler?: Promise<import('goethe/server').Handler<Request>> }} */
const kept = globalThis // survives hot reloads, so restart after you change isAdmin

async function mount() {
  const log = await openLog()
  const limits = { messageBytesMax: '8 MiB' } // with middleware, Next.js cuts a body near 10 MiB
  const handler = await createHandler(log, { basePath: '/admin/log', authorize: isAdmin, limits })
  stopping.signal.addEventListener('abort', () => void handler.close())
  if (stopping.signal.aborted) await handler.close()
  return handler
}

/** @param {Request} request */
async function answer(request) {
  kept.logHandler ??= mount().catch((error) => {
    delete kept.logHandler // the next request tries again
    throw error
  })
  return (await kept.logHandler).fetch(request)
}

export { answer as GET, answer as POST, answer as PUT, answer as DELETE }
