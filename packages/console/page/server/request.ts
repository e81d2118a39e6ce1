/** Requests to the server that has served this page. */
import { token } from './token.js'

const sessionEnded = 'Your session has ended; reload the page'

/** An error that the server has answered. */
export class ServerError extends Error {
  readonly code: string

  constructor(message: string, code: string) {
    super(message)
    this.code = code
  }
}

export interface RequestOptions {
  readonly method?: string
  /** Sent as JSON. */
  readonly body?: unknown
  /** In place of `body`: JSON that is sent as it is. */
  readonly json?: string
  readonly signal?: AbortSignal
  readonly accept?: string
}

/** Returns the JSON of the answer. Rejects with ServerError. */
export async function call<Result>(path: string, options: RequestOptions = {}): Promise<Result> {
  const response = await request(path, options)
  return (await response.json()) as Result
}

export async function request(path: string, options: RequestOptions = {}): Promise<Response> {
  const { method = 'GET', body, signal, accept = 'application/json' } = options
  const json = body === undefined ? options.json : JSON.stringify(body)
  const headers = new Headers({ accept })
  if (token.value !== undefined) headers.set('authorization', `Bearer ${token.value}`)
  if (json !== undefined) headers.set('content-type', 'application/json')
  const response = await fetch(new URL(path, document.baseURI), {
    method,
    headers,
    cache: 'no-store',
    ...(json !== undefined && { body: json }),
    ...(signal && { signal }),
  }).catch((error: unknown) => {
    if (signal?.aborted === true) throw error
    throw new ServerError('The server does not answer', 'GOETHE_UNAVAILABLE')
  })
  // The API never redirects, but the login in front of it may.
  if (response.redirected) throw new ServerError(sessionEnded, '')
  if (response.ok) return response
  const problem = (await response.json().catch(() => ({}))) as { message?: string; code?: string }
  const { message = `The server answered with status ${response.status}`, code = '' } = problem
  if (response.status === 401 && code === '') throw new ServerError(sessionEnded, '')
  if (code === 'GOETHE_UNAUTHENTICATED') token.reject()
  throw new ServerError(message, code)
}
