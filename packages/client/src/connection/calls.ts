/**
 * Calls the methods of the service with the client's credentials and a deadline, and retries where
 * that is safe.
 */
import type {
  Client as GrpcClient,
  ClientDuplexStream,
  ClientReadableStream,
  Metadata,
  ServiceError,
} from '@grpc/grpc-js'
import { type AbortSignalLike, GoetheError } from '@goethe/core'
import { abortedError } from '@goethe/core/internal'
import type { Method } from '@goethe/protocol'
import { retryDelayMs } from './backoff.js'
import type { CallContext } from './call-context.js'
import type { OnRetry } from './error-kinds.js'
import { asThrown, closedError, errorOf, isDisconnect, isPassing } from './failures.js'
import { throwIfClosedOrAborted, deadlineOf, pause } from './waiting.js'

/** Makes a unary call; retries until the deadline while the server is not available. */
export async function callUnary<Request, Response>(
  connection: CallContext,
  method: Method<Request, Response>,
  request: Request,
  signal?: AbortSignalLike,
  onRetry?: OnRetry,
): Promise<Response> {
  const deadline = deadlineOf(connection)
  return withRetries(connection, deadline, signal, onRetry, async (client) => {
    const metadata = await connection.metadata(deadline, signal)
    const stopWatching = connection.watchAnswer(client)
    try {
      const streamed = connection.shortCalls?.attempt(
        client,
        method,
        request,
        metadata,
        deadline,
        signal,
      )
      const response = streamed && (await streamed)
      if (response !== undefined) return response
      return await unaryOnce(connection, client, method, request, metadata, deadline, signal)
    } finally {
      stopWatching()
    }
  })
}

/** Retries the work after temporary errors, until the deadline. */
async function withRetries<Result>(
  connection: CallContext,
  deadline: number,
  signal: AbortSignalLike | undefined,
  onRetry: OnRetry | undefined,
  work: (client: GrpcClient) => Promise<Result>,
): Promise<Result> {
  for (let failures = 0; ; failures++) {
    const client = await connection.acquire(deadline, signal)
    try {
      return await work(client)
    } catch (failure) {
      const error = errorOf(failure)
      if (connection.closed) throw closedError()
      if (signal?.aborted) throw abortedError(signal)
      if (!isPassing(error)) throw asThrown(error)
      if (isDisconnect(error)) connection.failed(client, error)
      const delayMs = retryDelayMs(error, failures, connection.options.random)
      if (connection.options.nowMs() + delayMs >= deadline) throw error
      onRetry?.(error)
      await pause(connection, delayMs, signal)
    }
  }
}

/** Opens a stream of answers. */
export function openRead<Request, Response>(
  client: GrpcClient,
  { path, request, response }: Method<Request, Response>,
  value: Request,
  metadata: Metadata,
): ClientReadableStream<Response> {
  return begun(() =>
    client.makeServerStreamRequest<Request, Response>(
      path,
      (message) => bufferOf(request.encode(message)),
      (bytes) => response.decode(bytes),
      value,
      metadata,
    ),
  )
}

/** Opens a stream in both directions. */
export function openDuplex<Request, Response>(
  client: GrpcClient,
  { path, request, response }: Method<Request, Response>,
  metadata: Metadata,
): ClientDuplexStream<Request, Response> {
  return begun(() =>
    client.makeBidiStreamRequest<Request, Response>(
      path,
      (message) => bufferOf(request.encode(message)),
      (bytes) => response.decode(bytes),
      metadata,
    ),
  )
}

/** Makes one attempt of a call, on this connection. */
export function unaryOnce<Request, Response>(
  connection: CallContext,
  client: GrpcClient,
  { path, request, response }: Method<Request, Response>,
  value: Request,
  metadata: Metadata,
  deadline: number,
  signal?: AbortSignalLike,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    // The signal may have fired while the caller waited, and a listener would not hear of that.
    throwIfClosedOrAborted(connection, signal)
    const left = Math.max(deadline - connection.options.nowMs(), 1)
    const onEnd = (error: ServiceError | null, answer?: Response): void => {
      stopListening()
      forget()
      if (error !== null) reject(error)
      else resolve(answer!)
    }
    const call = begun(() =>
      client.makeUnaryRequest<Request, Response>(
        path,
        (message) => bufferOf(request.encode(message)),
        (bytes) => response.decode(bytes),
        value,
        metadata,
        { deadline: Date.now() + left },
        onEnd,
      ),
    )
    const cancel = (): void => {
      call.cancel()
    }
    const stopListening = connection.onEnd(signal, cancel)
    const forget = connection.note(client, call)
  })
}

/** grpc-js throws if the connection was closed a moment ago. */
function begun<Begun>(begin: () => Begun): Begun {
  try {
    return begin()
  } catch (cause) {
    throw new GoetheError('GOETHE_UNAVAILABLE', 'The connection was closed', { cause })
  }
}

function bufferOf({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength)
}
