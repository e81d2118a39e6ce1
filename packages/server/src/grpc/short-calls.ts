/**
 * Runs the calls that arrive in a stream of ReadPages. Each passes the same checks as a call of its own: the server
 * identifies its caller, counts it against the limits, and records it under the name of its method.
 */
import { type ReadPage, errorToMessage, eventLogMethods, type messages } from '@goethe/protocol'
import { outsideOfSpans } from '../observe/tracing.js'
import { CallRecord, type SurfaceCall, beginCall } from './grpc-call.js'
import type { StreamCall } from './grpc-stream.js'
import { titleOf } from './method-definition.js'
import { openCursorWithPage } from './pages.js'
import { ReceivedMessage } from './received-message.js'
import { unaryServices } from './unary-services.js'

const { seek, openCursor, commitCursor, getCursor, describeTopic, listTopics, listCursors } =
  eventLogMethods

const methods = [seek, openCursor, commitCursor, getCursor, describeTopic, listTopics, listCursors]

const services = new Map(
  unaryServices
    .filter(({ method }) => methods.some(({ path }) => path === method.path))
    .map((service) => [service.method.path, { title: titleOf(service.method), ...service }]),
)

/** The outcome is empty for a method that needs a call of its own. */
export type RunCall = (call: messages.ShortCall) => Promise<Pick<ReadPage, 'response' | 'error'>>

/** The returned function never rejects. */
export function shortCalls(opening: StreamCall, stream: SurfaceCall): RunCall {
  const { context } = opening
  // grpc-js would ask the socket again for each call, and parse the certificate.
  let authContext: ReturnType<SurfaceCall['getAuthContext']> | undefined
  const { metadata } = stream
  const caller = {
    metadata,
    getPeer: () => opening.peer,
    getAuthContext: () => (authContext ??= stream.getAuthContext()),
  }
  let count = 0
  return async ({ method: path, request: bytes }) => {
    // The opening of the stream has been counted as a request, so it pays for the first call or ping.
    const isFirst = count++ === 0
    const service = services.get(path)
    if (service === undefined) return {}
    const { title, method, serve } = service
    // The stream may last for months, so a call joins its trace only if the caller has named one.
    const record = outsideOfSpans(() => new CallRecord(context, title, 'request', metadata))
    const run = async (): Promise<Uint8Array> => {
      const call = isFirst ? opening : await beginCall(context, caller)
      const message = new ReceivedMessage(method, bytes, context.config.limits.messageBytesMax)
      const keepsOrder = context.database === undefined
      const response = await message.use(call, (request) => {
        const toOpen = request as messages.OpenCursorRequest
        return path === openCursor.path && toOpen.pageLimit !== undefined
          ? openCursorWithPage({ ...call, signal: opening.signal }, toOpen)
          : serve(call.log, request, keepsOrder)
      })
      return method.response.encode(response)
    }
    try {
      const response = await record.run(run)
      record.ok()
      return { response }
    } catch (error) {
      return { error: errorToMessage(record.failed(error)) }
    }
  }
}
