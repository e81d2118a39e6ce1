import { type WebConnectOptions, checkWebOptions } from './options.js'
import { parseUrls } from './urls.js'
import { WebClient } from './web-client.js'

/**
 * Opens the log of a server over its HTTP API; it has the methods of an embedded log:
 *
 *     const log = connect('http://127.0.0.1:1338', { token })
 *     await log.append('orders', payload)
 *
 * A page can name a log of its own origin by its path, such as '/log'.
 * Several URLs, as a list or separated by commas, belong to the members of one cluster; the client
 * tries them one after the other. Throws ArgumentError for an invalid URL or option.
 */
export function connect(urls: string | readonly string[], options?: WebConnectOptions): WebClient {
  return new WebClient(parseUrls(urls), checkWebOptions(options))
}
