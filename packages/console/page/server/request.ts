/** Requests to the server that has served this page. */
import { token } from './token.js'

const sessionEnded = 'Your session has ended; reload the page'

/** An error that the server has answered. */
export class ServerError extends Error {
  readonly code: string
  readonly status: number | undefined

  constructor(message: string, code: string, status?: number) {
    super(message)
    this.code = code
    this.status = status
  }
}

/** Whether the same request may succeed later. The error may also come from the web client. */
export function isTransient(error: unknown): boolean {
  const { code, status = 0 } = error as Partial<ServerError>
  const isOutage = code === 'GOETHE_UNAVAILABLE' || code === 'GOETHE_DEADLINE'
  return isOutage || status >= 500 || [408, 421, 429].includes(status)
}

/** For `catch`: turns the errors with this code into undefined. */
export function ignoring(code: string): (error: unknown) => undefined {
  return (error) => {
    if (!(error instanceof ServerError && error.code === code)) throw error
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
  return (await response.json().catch(unanswered(options))) as Result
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
  }).catch(unanswered(options))
  // The API never redirects, but the login in front of it may.
  if (response.redirected) throw new ServerError(sessionEnded, '')
  if (response.ok) return response
  const problem = (await response.json().catch(() => ({}))) as { message?: string; code?: string }
  const { message = `The server answered with status ${response.status}`, code = '' } = problem
  if (response.status === 401 && code === '') throw new ServerError(sessionEnded, '')
  if (code === 'GOETHE_UNAUTHENTICATED') token.reject()
  throw new ServerError(message, code, response.status)
}

function unanswered({ method = 'GET', signal }: RequestOptions): (error: unknown) => never {
  return (error) => {
    if (signal?.aborted === true) throw error
    const doubt = method === 'GET' ? '' : ', so the change may or may not have happened'
    throw new ServerError(`The server does not answer${doubt}`, 'GOETHE_UNAVAILABLE')
  }
}
