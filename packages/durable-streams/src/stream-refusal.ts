import { GoetheError, type GoetheErrorCode } from '@goethe/core'

/**
 * Refuses a request with the status and headers that the protocol wants. The reason is the state of
 * a stream, so another state may allow the same request.
 */
export class StreamRefusal extends Error {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly error: GoetheError

  constructor(
    status: number,
    code: GoetheErrorCode,
    message: string,
    headers: Readonly<Record<string, string>> = {},
  ) {
    super(message)
    this.status = status
    this.headers = headers
    this.error = new GoetheError(code, message)
  }
}
