/**
 * The `fetch` of Node.js speaks HTTP/2 over TLS, where it can stall in two ways:
 * - An abort ends only one stream, so all requests go into a dead connection for up to two minutes.
 * - After a peer has retired a connection with GOAWAY, the next request can wait until all responses on that connection
 *   have ended.
 *
 * Only a dispatcher of our own could turn HTTP/2 off, and it would bypass the program's proxy, certificates and mocks.
 * So this leaves each request as it is, and follows it through the diagnostics channels of Node.js.
 */
import { PingWatch, type Session, type Socket, type Stream } from './ping-watch.js'
import { setRealTimer } from './real-timer.js'

export type WatchedFetch = (
  url: string,
  init: RequestInit & { signal: AbortSignal },
) => Promise<Response>

/** One call of `fetch`. */
interface Attempt {
  readonly path: string
  /** True until the call has ended. */
  isPending: boolean
  /** True once the `fetch` of Node.js has the request. */
  isCreated: boolean
  /** How often it has gone out without a refusal. A program's own `fetch` may repeat it. */
  sent: number
}

/** What the channels tell about a request of `fetch`, and about a stream of HTTP/2. */
interface Messages {
  'undici:request:create': { request: { path: string } }
  'undici:client:sendHeaders': { request: { path: string }; socket: Socket }
  'http2.client.stream.created': { stream: Stream; headers: Record<string, unknown> }
}

interface Storage {
  run<Result>(attempt: Attempt, call: () => Result): Result
  getStore(): Attempt | undefined
}

interface NodeProcess {
  readonly versions?: { undici?: string }
  getBuiltinModule(name: 'node:async_hooks'): { AsyncLocalStorage: new () => Storage }
  getBuiltinModule(name: 'node:diagnostics_channel'): {
    subscribe<Name extends keyof Messages>(
      name: Name,
      listener: (message: Messages[Name]) => void,
    ): void
  }
}

/** How long a request may be queued beside a retired connection. It doubles each time, so that a slow handshake can end. */
const queuedMsFirst = 500

/** The code of HTTP/2 for a stream that the peer has not processed. `fetch` may queue its request again. */
const refusedStream = 7

/** The open connections that have carried one of our requests. */
const watches = new Map<Session, PingWatch>()

let current: Storage | undefined

/** Wraps any `fetch`. The body must not be a stream. Other runtimes and URLs without TLS get the plain call. */
export function watchedFetch(send: typeof fetch): WatchedFetch {
  const { process: node } = globalThis as unknown as { process?: NodeProcess }
  if (!node?.versions?.undici) return send
  return async (url, init) => {
    if (!url.startsWith('https:')) return send(url, init)
    const storage = (current ??= followRequests(node))
    const { pathname, search } = new URL(url)
    const { signal } = init
    for (let queuedMs = queuedMsFirst; ; queuedMs *= 2) {
      signal.throwIfAborted()
      const attempt: Attempt = {
        path: pathname + search,
        isPending: true,
        isCreated: false,
        sent: 0,
      }
      const ending = new AbortController()
      signal.addEventListener('abort', () => ending.abort(signal.reason))
      const check = (): void => {
        // The peer has got nothing, so it is safe to repeat any request.
        const isQueued = attempt.isCreated && attempt.sent === 0
        if (isQueued && [...watches.keys()].some(({ closed }) => closed)) ending.abort()
        else stop = setRealTimer(check, queuedMs)
      }
      let stop = setRealTimer(check, queuedMs)
      try {
        return await storage.run(attempt, () => send(url, { ...init, signal: ending.signal }))
      } catch (error) {
        if (signal.aborted || !ending.signal.aborted) throw error
      } finally {
        attempt.isPending = false
        stop()
      }
    }
  }
}

/** Follows the requests that are made within the returned storage, and no others. */
function followRequests(node: NodeProcess): Storage {
  const storage = new (node.getBuiltinModule('node:async_hooks').AsyncLocalStorage)()
  const { subscribe } = node.getBuiltinModule('node:diagnostics_channel')
  /** The requests that our calls wait for. One has no attempt if a program's own `fetch` has chosen its path. */
  const requests = new WeakMap<object, Attempt | undefined>()
  /** Over HTTP/2, the stream of a request is created right after its headers are announced. */
  let sending: Messages['undici:client:sendHeaders'] | undefined

  subscribe('undici:request:create', ({ request }) => {
    const attempt = storage.getStore()
    if (!attempt?.isPending) return
    // Another path may be a rewritten one, or a request for a token. Both are watched, but cause no repetition.
    const isOwn = attempt.path === request.path
    requests.set(request, isOwn ? attempt : undefined)
    attempt.isCreated ||= isOwn
  })
  subscribe('undici:client:sendHeaders', ({ request, socket }) => {
    sending = requests.has(request) ? { request, socket } : undefined
    const attempt = requests.get(request)
    if (attempt !== undefined) attempt.sent++
  })
  subscribe('http2.client.stream.created', ({ stream, headers }) => {
    if (sending === undefined || sending.request.path !== headers[':path']) return
    const { request, socket } = sending
    sending = undefined
    const attempt = requests.get(request)
    const { session } = stream
    stream.once('close', () => {
      if (attempt !== undefined && stream.rstCode === refusedStream) attempt.sent--
    })
    if (!watches.has(session)) {
      watches.set(session, new PingWatch(session, socket))
      session.once('close', () => watches.delete(session))
    }
    watches.get(session)!.noteRequest(stream, Number(headers['content-length'] ?? 0))
  })
  return storage
}
