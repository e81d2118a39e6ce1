import type { FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import { identityOf } from './call.js'

/**
 * Returns a signal that fires when the client goes away or may no longer read, and when the server
 * stops. It does not use `AbortSignal.any`: `stopping` exists as long as the server, and would keep
 * the signal of each stream that still has a listener.
 */
export function endOf(
  request: FastifyRequest,
  context: ServerContext,
  ending = new AbortController(),
): AbortSignal {
  const { call } = request
  const { stopping, runningCalls } = context
  const end = (): void => {
    ending.abort()
  }
  const { identity } = call
  if (identity !== undefined) {
    const leaveCalls = runningCalls.begin({
      identity,
      identify: () => identityOf(request, context),
      end: (error) => {
        ending.abort(error)
      },
    })
    call.releaseAtEnd(leaveCalls)
  }
  if (call.gone.aborted || stopping.aborted) end()
  call.gone.addEventListener('abort', end, { once: true })
  stopping.addEventListener('abort', end, { once: true })
  call.releaseAtEnd(() => {
    stopping.removeEventListener('abort', end)
  })
  return ending.signal
}
