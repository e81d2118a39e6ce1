/**
 * A client for etcd v3. It uses one server at a time, and goes to the next one if that server fails
 * or does not answer.
 */
import {
  create,
  type DescMessage,
  type MessageShape,
  fromBinary,
  toBinary,
} from '@bufbuild/protobuf'
import { Metadata, type ServiceError, status as grpcStatus } from '@grpc/grpc-js'
import { type AbortSignalLike, ArgumentError, type Clock, systemClock } from '@goethe/core'
import { checkNumber } from '@goethe/core/internal/arguments'
import { CallLimits } from '../call-limits.js'
import {
  AuthenticateRequestSchema,
  AuthenticateResponseSchema,
} from '../gen/etcdserverpb/rpc_pb.js'
import { EtcdEndpoint, type EtcdTls } from './etcd-endpoint.js'
import { EtcdFailure } from './etcd-failure.js'

export interface EtcdOptions {
  /**
   * The servers, each as `http://host:port`, `https://host:port`, or `host:port`, which uses TLS if
   * `tls` is set.
   */
  endpoints: readonly string[]
  tls?: EtcdTls
  /**
   * Calls `use` with files that replace `tls` for all later connections. `use` throws if the files
   * are not a certificate with its key. Returns a function that ends this, which `close` calls.
   */
  watchTls?(use: (tls: EtcdTls) => void): () => void
  user?: { readonly name: string; readonly password: string }
  /**
   * How long a call waits for an answer, in milliseconds, including all servers that it tries.
   * Default: 5,000.
   */
  timeoutMs?: number
  /** Default: the system clock. */
  clock?: Clock
  /** Returns a number from 0 to below 1, for the jitter of retries. Default: Math.random. */
  random?: () => number
}

/** A gRPC method of etcd. */
export interface EtcdMethod<Request extends DescMessage, Response extends DescMessage> {
  readonly path: string
  readonly request: Request
  readonly response: Response
  /** Whether the client may send a request again even if etcd may have executed it already. */
  readonly isRepeatable: boolean
}

const authenticate: EtcdMethod<
  typeof AuthenticateRequestSchema,
  typeof AuthenticateResponseSchema
> = {
  path: '/etcdserverpb.Auth/Authenticate',
  request: AuthenticateRequestSchema,
  response: AuthenticateResponseSchema,
  isRepeatable: true,
}

/** The state of one call. */
interface CallState {
  /** Set when the whole call ends early: by its timeout, its signal, or `close`. */
  endedBy: EtcdFailure | undefined
  /** Set when the current server has used up its time. The call may then try another server. */
  serverTimeout: EtcdFailure | undefined
  /** Whether the current server may have received the request. */
  wasSent: boolean
  /** Ends the step that the call is waiting for. */
  onEnd: (failure: EtcdFailure) => void
}

function newCallState(): CallState {
  return { endedBy: undefined, serverTimeout: undefined, wasSent: false, onEnd: () => undefined }
}

export class EtcdClient {
  readonly clock: Clock
  readonly random: () => number
  readonly limits: CallLimits
  readonly #endpoints: readonly EtcdEndpoint[]
  readonly #user: EtcdOptions['user']
  readonly #timeoutMs: number
  readonly #stopTls: (() => void) | undefined
  #at = 0

  constructor(options: EtcdOptions) {
    const { endpoints, tls, user, clock = systemClock(), random = Math.random } = options
    if (!Array.isArray(endpoints) || endpoints.length === 0) {
      throw new ArgumentError("etcd needs at least one endpoint, such as 'http://127.0.0.1:2379'")
    }
    this.#endpoints = endpoints.map((text: string) => new EtcdEndpoint(text, tls))
    this.#user = user
    this.#timeoutMs = checkNumber('timeoutMs', options.timeoutMs, { default: 5000, min: 1 })
    this.clock = clock
    this.random = random
    this.limits = new CallLimits(clock, `etcd at ${endpoints.join(', ')}`)
    this.#stopTls = options.watchTls?.((files) => {
      for (const endpoint of this.#endpoints) endpoint.setTls(files)
    })
  }

  /** The current server, which gets the next request. */
  get endpoint(): EtcdEndpoint {
    return this.#endpoints[this.#at]!
  }

  /**
   * Discards the connection to a server that failed. If it is the current server, the next one in
   * the list takes its place.
   */
  leave(endpoint: EtcdEndpoint): void {
    endpoint.reset()
    if (this.endpoint === endpoint) this.#at = (this.#at + 1) % this.#endpoints.length
  }

  /** Calls a method, on several servers if necessary. Rejects with an EtcdFailure. */
  async call<Request extends DescMessage, Response extends DescMessage>(
    method: EtcdMethod<Request, Response>,
    request: MessageShape<Request>,
    signal?: AbortSignalLike,
  ): Promise<MessageShape<Response>> {
    const state = newCallState()
    const stopLimit = this.limits.limit({
      timeoutMs: this.#timeoutMs,
      signal,
      onEnd: (error) => {
        state.endedBy = EtcdFailure.ended(error, state.wasSent)
        state.onEnd(state.endedBy)
      },
    })
    try {
      return await this.#tryEach(state, method, request)
    } finally {
      stopLimit()
    }
  }

  /**
   * Connects to the current server, and authenticates if the client has a user. Resolves with the
   * metadata for requests. Rejects with an EtcdFailure.
   */
  async prepared(): Promise<{ endpoint: EtcdEndpoint; metadata: Metadata }> {
    const state = newCallState()
    const stopLimit = this.limits.limit({
      timeoutMs: this.#tryMs,
      onEnd: (error) => {
        state.endedBy = EtcdFailure.ended(error, false)
        state.onEnd(state.endedBy)
      },
    })
    const { endpoint } = this
    try {
      return { endpoint, metadata: await this.#prepare(state, endpoint) }
    } catch (failure) {
      this.leave(endpoint)
      throw failure
    } finally {
      stopLimit()
    }
  }

  async close(): Promise<void> {
    this.#stopTls?.()
    this.limits.close()
    for (const endpoint of this.#endpoints) endpoint.reset()
  }

  async #tryEach<Request extends DescMessage, Response extends DescMessage>(
    state: CallState,
    method: EtcdMethod<Request, Response>,
    request: MessageShape<Request>,
  ): Promise<MessageShape<Response>> {
    // One try more than there are servers, because an expired token uses up a try.
    for (let triesLeft = this.#endpoints.length; ; triesLeft--) {
      const { endpoint } = this
      const stopTimer = this.clock.setTimer(() => {
        if (!method.isRepeatable && state.wasSent) return
        state.serverTimeout = EtcdFailure.ended(
          this.limits.timeoutError(this.#tryMs),
          state.wasSent,
        )
        state.onEnd(state.serverTimeout)
      }, this.#tryMs)
      try {
        const metadata = await this.#prepare(state, endpoint)
        state.wasSent = true
        return await this.#send(state, endpoint, method, request, metadata)
      } catch (error) {
        const failure = error as EtcdFailure
        if (failure.isStaleToken) endpoint.token = undefined
        else if (failure.error.code === 'GOETHE_UNAVAILABLE') this.leave(endpoint)
        const mayRepeat = method.isRepeatable || failure.isCertain
        const helps = failure.isStaleToken || failure.error.code === 'GOETHE_UNAVAILABLE'
        if (state.endedBy !== undefined || !mayRepeat || !helps || triesLeft <= 0) throw failure
        state.wasSent = false
        state.serverTimeout = undefined
      } finally {
        stopTimer()
      }
    }
  }

  /** How long a call tries one server, in milliseconds, so that there is time for all of them. */
  get #tryMs(): number {
    return Math.ceil(this.#timeoutMs / this.#endpoints.length)
  }

  async #prepare(state: CallState, endpoint: EtcdEndpoint): Promise<Metadata> {
    await this.#connect(state, endpoint)
    const metadata = new Metadata()
    // Makes a server that knows no etcd leader reject requests at once.
    metadata.set('hasleader', 'true')
    if (this.#user === undefined) return metadata
    endpoint.token ??= await this.#authenticate(state, endpoint, this.#user)
    if (endpoint.token !== '') metadata.set('token', endpoint.token)
    return metadata
  }

  #connect(state: CallState, endpoint: EtcdEndpoint): Promise<void> {
    return this.#limited(state, (resolve, reject) => {
      endpoint.connect((failure) => {
        if (failure === undefined) resolve()
        else reject(EtcdFailure.unreachable(endpoint.address, failure))
      })
      return () => undefined
    })
  }

  /** Resolves with a token, or with '' if authentication is disabled in etcd. */
  async #authenticate(
    state: CallState,
    endpoint: EtcdEndpoint,
    user: NonNullable<EtcdOptions['user']>,
  ): Promise<string> {
    const request = create(AuthenticateRequestSchema, user)
    try {
      const answer = await this.#send(state, endpoint, authenticate, request, new Metadata())
      return answer.token
    } catch (failure) {
      const cause = (failure as EtcdFailure).error.cause as Partial<ServiceError> | undefined
      if (cause?.code === grpcStatus.FAILED_PRECONDITION) return ''
      throw failure
    }
  }

  #send<Request extends DescMessage, Response extends DescMessage>(
    state: CallState,
    endpoint: EtcdEndpoint,
    method: EtcdMethod<Request, Response>,
    request: MessageShape<Request>,
    metadata: Metadata,
  ): Promise<MessageShape<Response>> {
    return this.#limited(state, (resolve, reject) => {
      const call = endpoint.client.makeUnaryRequest(
        method.path,
        (message: MessageShape<Request>) => Buffer.from(toBinary(method.request, message)),
        (bytes) => fromBinary(method.response, bytes),
        request,
        metadata,
        {},
        (error, response) => {
          if (error === null) resolve(response!)
          else reject(EtcdFailure.of(endpoint.address, error))
        },
      )
      return () => {
        call.cancel()
      }
    })
  }

  /**
   * Runs one step of a call, and rejects early if the call ends or the server's time is up. `begin`
   * starts the step, and returns a function that cancels it.
   */
  #limited<Value>(
    state: CallState,
    begin: (resolve: (value: Value) => void, reject: (failure: EtcdFailure) => void) => () => void,
  ): Promise<Value> {
    return new Promise((resolve, reject) => {
      const ended = state.endedBy ?? state.serverTimeout
      if (ended !== undefined) {
        reject(ended)
        return
      }
      const cancel = begin(resolve, reject)
      state.onEnd = (failure) => {
        reject(failure)
        cancel()
      }
    })
  }
}
