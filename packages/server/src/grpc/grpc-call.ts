/** One gRPC call as the services see it: the caller, the log, and the signal that ends it. */
import { type AbortSignalLike, GoetheError } from '@goethe/core'
import {
  detailsTrailer,
  encodeErrorDetails,
  goetheError,
  grpcStatusOf,
  storeFailures,
} from '@goethe/protocol'
import { Metadata, type ServiceError, type sendUnaryData } from '@grpc/grpc-js'
import type { CallHeaders, Identity } from '../identity.js'
import type { ServedLog } from '../store/served-log.js'
import type { ServerContext } from '../server-context.js'
import { CallSignal, type CancellableCall } from './call-signal.js'

/** What a service gets with each call. */
export interface Call {
  readonly context: ServerContext
  readonly identity: Identity
  /** The log, restricted to the caller's rights. */
  readonly log: ServedLog
  /** The address and port of the caller, which identify the connection. */
  readonly peer: string
  /** Fires when the caller goes away or its deadline has passed. */
  readonly signal?: AbortSignalLike | undefined
}

/** The parts that all grpc-js calls share and this server uses. */
export interface SurfaceCall {
  readonly metadata: Metadata
  getPeer(): string
  getAuthContext(): { sslPeerCertificate?: import('node:tls').PeerCertificate }
}

/**
 * Identifies the caller and counts its request. Rejects with GOETHE_UNAUTHENTICATED, GOETHE_LIMIT
 * or GOETHE_CANCELLED.
 */
export async function beginCall(
  context: ServerContext,
  call: SurfaceCall,
  signal?: AbortSignalLike,
): Promise<Call> {
  if (context.stopping.aborted) throw stoppingError()
  const identity = await callerOf(context, call)
  const peer = call.getPeer()
  context.connections.known(peer)
  context.admission.request(identity)
  return { context, identity, log: context.logFor(identity), peer, signal }
}

/** Like `beginCall`, for a call with one response. Its signal fires when the caller goes away. */
export function beginUnaryCall(
  context: ServerContext,
  call: SurfaceCall & CancellableCall,
): Promise<Call> {
  return beginCall(context, call, new CallSignal(call))
}

/** Identifies the caller. Rejects as `Identify` does. */
export function callerOf(context: ServerContext, call: SurfaceCall): Promise<Identity> {
  const certificate = call.getAuthContext().sslPeerCertificate
  const address = (): string => call.getPeer().replace(/:\d+$/, '')
  return context.identify(headersOf(call.metadata), certificate, address)
}

/** The error with which a stopping server ends calls. */
export function stoppingError(): GoetheError {
  return new GoetheError('GOETHE_CANCELLED', 'The server is stopping')
}

/** Converts an error for grpc-js: to a status, with the details for programs in the trailer. */
export function serviceError(error: GoetheError): Partial<ServiceError> {
  const metadata = new Metadata()
  metadata.set(detailsTrailer, Buffer.from(encodeErrorDetails(error)))
  return Object.assign(new Error(error.message), {
    code: grpcStatusOf(error.code),
    details: error.message,
    metadata,
  })
}

/** Records one call in the metrics and traces, and logs failures of the server and its store. */
export class CallRecord {
  readonly #context: ServerContext
  readonly #method: string
  readonly #ended: (code: string) => void
  readonly #span: ReturnType<ServerContext['tracing']['begin']>
  #done = false

  constructor(
    context: ServerContext,
    method: string,
    kind: 'request' | 'stream',
    from: Metadata,
    service = 'goethe.v1.EventLog',
  ) {
    this.#context = context
    this.#method = method
    this.#ended = context.metrics[kind]('grpc', method)
    const headerOf = (name: string): string | undefined => {
      const [value] = from.get(name)
      return typeof value === 'string' ? value : undefined
    }
    this.#span = context.tracing.begin(`${service}/${method}`, headerOf, {
      'rpc.system': 'grpc',
      'rpc.method': method,
    })
  }

  run<Result>(work: () => Result): Result {
    return this.#span.run(work)
  }

  ok(): void {
    this.#end('OK')
  }

  /**
   * Records the failure, and returns the error for the caller. Logs bugs and failures of the store.
   */
  failed(error: unknown): GoetheError {
    const failure = goetheError(error)
    if (failure.code === 'GOETHE_INTERNAL') {
      this.#context.logger.error(
        { error, method: this.#method },
        'A call failed because of a bug in Goethe',
      )
    } else if (storeFailures.includes(failure.code)) {
      this.#context.logger.warn(
        { error, method: this.#method },
        'A call failed because of the store',
      )
    }
    this.#end(failure.code)
    return failure
  }

  #end(code: string): void {
    if (this.#done) return
    this.#done = true
    this.#ended(code)
    this.#span.end(code)
  }
}

/** Answers a call that has one response. */
export function answer<Response>(
  record: CallRecord,
  work: () => Promise<Response>,
  callback: sendUnaryData<Response>,
): void {
  record.run(work).then(
    (response) => {
      record.ok()
      callback(null, response)
    },
    (error: unknown) => {
      callback(serviceError(record.failed(error)))
    },
  )
}

function headersOf(metadata: Metadata): CallHeaders {
  const headers: Record<string, string> = {}
  for (const [name, value] of Object.entries(metadata.getMap())) {
    if (typeof value === 'string') headers[name] = value
  }
  return headers
}
