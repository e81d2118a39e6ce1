/** Where the HTTP API of servers is, as users write it: `http://host:port`. */
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'

/**
 * Parses one URL, several separated by commas, or a list. Returns them without a slash at the end.
 * Throws ArgumentError for anything else.
 */
export function parseUrls(urls: string | readonly string[]): string[] {
  const list = typeof urls === 'string' ? urls.split(',') : urls
  if (Array.isArray(list) && list.length > 0) return list.map(parseUrl)
  const got = Array.isArray(urls) ? 'an empty array' : describeValue(urls)
  throw new ArgumentError(`connect() needs ${example}, or an array of them; got ${got}`)
}

const example = "the URL of a server's HTTP API, such as 'http://127.0.0.1:1338'"

/** A page or its worker resolves a path as `fetch` does. Other text, such as 'localhost', is a mistake and no path. */
function baseOf(text: unknown): string | undefined {
  if (typeof text !== 'string' || !/^\s*\.{0,2}\//.test(text)) return undefined
  const scope = globalThis as { document?: { baseURI?: string }; location?: { href?: string } }
  const base = scope.document?.baseURI ?? scope.location?.href
  if (base !== undefined) return base
  throw new ArgumentError(
    `Only a page can connect to a path. Elsewhere, connect() needs ${example}; got ${describeValue(text)}`,
  )
}

function parseUrl(text: unknown): string {
  const base = baseOf(text)
  let url: URL
  try {
    url = new URL((text as string).trim(), base)
  } catch (cause) {
    throw new ArgumentError(`connect() needs ${example}; got ${describeValue(text)}`, { cause })
  }
  if (url.protocol !== 'http:' && url.protocol !== 'https:') {
    throw new ArgumentError(
      `This client uses HTTP: connect() needs ${example}; got ${describeValue(text)}`,
    )
  }
  if (url.username || url.password) {
    throw new ArgumentError("A URL cannot contain a user; pass { token: '…' } to connect()")
  }
  if (url.search || url.hash) {
    throw new ArgumentError(`A URL must end with its port or a path; got ${describeValue(text)}`)
  }
  return url.href.replace(/\/+$/, '')
}
