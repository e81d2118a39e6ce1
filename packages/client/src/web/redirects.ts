/**
 * The API never redirects, but a gateway in front of it may: to a login, or to the server's new address. `fetch` follows
 * both, and a browser cannot tell them apart before that.
 */
import { GoetheError } from '@goethe/core'

/** True if the response is a web page. The API sends none. */
export function isPage({ headers }: Response): boolean {
  return /^text\/html/i.test(headers.get('content-type') ?? '')
}

/** Returns the error for a response to a redirected request, if that has not arrived at this path of an API. */
export function strayRedirect(
  response: Response,
  url: string,
  path: string,
): GoetheError | undefined {
  if (!response.redirected) return undefined
  const target = targetOf(response)
  if (target.endsWith(path) && !(response.ok && isPage(response))) return undefined
  return new GoetheError(
    'GOETHE_UNAUTHENTICATED',
    `${url} has redirected the request to ${target}, which is no Goethe server. If that is a login, log in again`,
  )
}

/** Adds to the error of a response that its request was redirected, which may be the cause. */
export function withRedirect(response: Response, error: GoetheError): GoetheError {
  // Errors with other codes are not the result of a changed method or a lost token.
  const mayBeCause = ['GOETHE_INVALID_ARGUMENT', 'GOETHE_UNAUTHENTICATED'].includes(error.code)
  if (!response.redirected || !mayBeCause) return error
  return new GoetheError(
    error.code,
    `${error.message}. The request was redirected to ${targetOf(response)}, which can turn a POST into a GET ` +
      'and drop the token: connect to the new address',
    { details: error.details },
  )
}

/** Leaves out the query, which may have secrets. */
function targetOf({ url }: Response): string {
  return url.replace(/\?.*/, '')
}
