/**
 * Executes requests that other members forward. Those members have checked the rights of their
 * callers.
 */
import {
  type ForwardedRequest,
  decodeRequest,
  encodeAnswer,
  type ClusterErasure,
  memberErasureMethod,
} from '@goethe/cluster/serving'
import { GoetheError } from '@goethe/core'
import {
  type Method,
  type SentAppend,
  appendAllMethod,
  eventLogMethods as methods,
  goetheError,
} from '@goethe/protocol'
import { unaryServices } from '../grpc/unary-services.js'
import type { Admission } from '../limits/admission.js'
import { append, appendAll } from '../grpc/append-service.js'
import { ReceivedMessage } from '../grpc/received-message.js'
import type { Logger } from '../observe/log-writer.js'
import type { ServedLog } from '../store/served-log.js'
import type { Tracing } from '../observe/tracing.js'

interface ForwardedRequestsOptions {
  /**
   * Refuses writes that this member cannot execute. It never forwards them, so a request is
   * forwarded at most once.
   */
  readonly log: ServedLog
  readonly admission: Pick<Admission, 'bytes'>
  readonly erasure: ClusterErasure
  readonly logger: Logger
  readonly tracing: Pick<Tracing, 'begin'>
  /** Returns the last entry that readers of this member see. */
  appliedLsn(): number
  /** Returns the size of the largest request, from which the limit of its items follows. */
  bytesMax(): number
}

interface Call {
  readonly log: ServedLog
  readonly context: Pick<ForwardedRequestsOptions, 'admission'>
  readonly erasure: ClusterErasure
  readonly signal: AbortSignal
}

type Handler = (call: Call, request: Uint8Array, bytesMax: number) => Promise<Uint8Array>

export class ForwardedRequests {
  readonly #options: ForwardedRequestsOptions

  constructor(options: ForwardedRequestsOptions) {
    this.#options = options
  }

  /** Executes a request, and returns the result or the error as bytes. */
  async answer(bytes: Uint8Array, signal: AbortSignal): Promise<Uint8Array> {
    const { logger, appliedLsn } = this.#options
    try {
      const outcome = await this.#execute(decodeRequest(bytes), signal)
      return encodeAnswer({ appliedLsn: appliedLsn(), outcome })
    } catch (error) {
      const outcome = goetheError(error)
      if (outcome.code === 'GOETHE_INTERNAL') {
        logger.error({ error }, 'A request of another member failed because of a bug in Goethe')
      }
      // The conflicting write came first. With this position in the replicated journal, the other member can wait until
      // its callers can read that write.
      const seen = outcome.code === 'GOETHE_CONFLICT' ? appliedLsn() : 0
      return encodeAnswer({ appliedLsn: seen, outcome })
    }
  }

  /** Executes a request in a span that is a child of the forwarding member's span. */
  async #execute(
    { path, headers, request }: ForwardedRequest,
    signal: AbortSignal,
  ): Promise<Uint8Array> {
    const { log, erasure, admission, tracing } = this.#options
    const work = handlers.get(path)
    if (work === undefined) throw unknown(path)
    const span = tracing.begin(path.slice(1), (name) => headers[name], {
      'rpc.system': 'goethe_cluster',
      'rpc.method': path.slice(path.lastIndexOf('/') + 1),
    })
    try {
      const done = await span.run(() =>
        work({ log, erasure, context: { admission }, signal }, request, this.#options.bytesMax()),
      )
      span.end('OK')
      return done
    } catch (error) {
      span.end(goetheError(error).code)
      throw error
    }
  }
}

const handlers = new Map<string, Handler>([
  handlerEntry(methods.append, (call, part) => append(call, asChecked(part))),
  handlerEntry(appendAllMethod, (call, parts) => appendAll(call, parts.map(asChecked))),
  // A follower serves reads itself, but the leader's lists of cursors and projections also tell what is running.
  ...unaryServices
    .filter(
      ({ kind, method }) =>
        kind !== 'read' ||
        [methods.listCursors.path, methods.listProjections.path].includes(method.path),
    )
    .map(({ method, serve }) => handlerEntry(method, ({ log }, request) => serve(log, request))),
  handlerEntry(memberErasureMethod, ({ erasure }, question) => erasure.answer(question)),
])

function handlerEntry<Request, Response>(
  method: Pick<Method<Request, Response>, 'path' | 'request' | 'response' | 'costOf'>,
  work: (call: Call, request: Request) => Promise<Response>,
): [path: string, work: Handler] {
  return [
    method.path,
    async (call, bytes, bytesMax) => {
      const request = new ReceivedMessage(method, bytes, bytesMax).decode()
      return method.response.encode(await work(call, request))
    },
  ]
}

/**
 * The forwarding member has already renamed whatever its caller sent in the form of the log's own records, such as the
 * metadata of a dead letter. Any such record that is left is genuine, so the leader keeps it.
 */
function asChecked(part: SentAppend): SentAppend {
  return { ...part, keepRecords: true }
}

function unknown(path: string): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `This member does not support ${path.slice(0, 100)} for other members: run the same version on all members`,
  )
}
