/**
 * gRPC streams: the server writes only as fast as the caller reads, and ends each stream with the
 * result of its work.
 */
import type { Writable } from 'node:stream'
import { once } from 'node:events'
import { Metadata } from '@grpc/grpc-js'
import { GoetheError } from '@goethe/core'
import { streamsHeader } from '@goethe/protocol'
import type { RunningCall } from '../auth/running-calls.js'
import type { ServerContext } from '../server-context.js'
import {
  type Call,
  CallRecord,
  type SurfaceCall,
  beginCall,
  callerOf,
  serviceError,
  stoppingError,
} from './grpc-call.js'

/** The call of a stream. */
export interface StreamCall extends Call {
  /**
   * Fires when the caller goes away, when its credentials or rights end, and when the server stops.
   */
  readonly signal: AbortSignal
}

/** The parts of grpc-js streams that this server uses. */
export type OutgoingStream = SurfaceCall & Writable & { readonly cancelled: boolean }

interface StreamOptions extends Pick<RunningCall, 'outlivesExpiry'> {
  /** True if a client keeps it open for later calls, so that it is no failure if the client's process ends. */
  readonly isShared?: boolean
}

/** Runs the work of a stream, and ends the stream with its result. */
export function serveStream<Stream extends OutgoingStream>(
  context: ServerContext,
  method: string,
  stream: Stream,
  work: (call: StreamCall) => Promise<void>,
  { outlivesExpiry, isShared }: StreamOptions = {},
): void {
  const record = new CallRecord(context, method, 'stream', stream.metadata)
  const controller = new AbortController()
  const stop = (): void => {
    controller.abort(stoppingError())
  }
  context.stopping.addEventListener('abort', stop, { once: true })
  const leave = (): void => {
    controller.abort(new GoetheError('GOETHE_CANCELLED', 'The caller closed the connection'))
  }
  stream.once('cancelled', leave)
  // Without a listener, a write to a destroyed stream would end the process.
  stream.on('error', () => undefined)
  const run = async (): Promise<void> => {
    if (stream.cancelled) leave()
    const call = await beginCall(context, stream)
    const leaveCalls = context.runningCalls.begin({
      identity: call.identity,
      identify: () => callerOf(context, stream),
      end: (error) => {
        controller.abort(error)
      },
      outlivesExpiry,
    })
    try {
      await work({ ...call, signal: controller.signal })
    } finally {
      leaveCalls()
    }
  }
  record
    .run(run)
    .then(
      () => {
        record.ok()
        stream.end()
      },
      (error: unknown) => {
        if (isShared && stream.cancelled) return record.ok()
        // The caller gets the reason why the signal fired, not the error that the signal caused.
        const { aborted, reason } = controller.signal
        stream.emit('error', serviceError(record.failed(aborted ? reason : error)))
      },
    )
    .finally(() => {
      context.stopping.removeEventListener('abort', stop)
    })
}

/** The headers of a streamed response. They say how many calls a connection can have at a time. */
export function streamHeaders({ config }: ServerContext): Metadata {
  const headers = new Metadata()
  headers.set(streamsHeader, String(config.limits.streamsPerConnection))
  return headers
}

/** Writes a message, and waits if the caller has not read the earlier ones. */
export async function write(
  stream: Writable,
  message: unknown,
  signal: AbortSignal,
): Promise<void> {
  if (stream.destroyed)
    throw new GoetheError('GOETHE_CANCELLED', 'The caller closed the connection')
  if (!stream.write(message)) await once(stream, 'drain', { signal })
}
