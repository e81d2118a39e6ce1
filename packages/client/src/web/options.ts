import { ArgumentError } from '@goethe/core'
import { checkNumber, checkOptions, describeValue } from '@goethe/core/internal/arguments'
import { type WatchedFetch, watchedFetch } from '@goethe/protocol/fetch'
import { type CommonOptions, type ConnectOptions, checkCommonOptions } from '../options.js'

/** Options for connecting to the HTTP API of a server. */
export interface WebConnectOptions extends Pick<
  ConnectOptions,
  'token' | 'deadlineMs' | 'connectTimeoutMs' | 'idempotent' | 'clock' | 'random'
> {
  /**
   * Sends the requests, for example the `fetch` of a service binding in an edge worker. Default: the
   * `fetch` of the runtime.
   */
  fetch?: typeof fetch | undefined
  /**
   * How many reads with `follow` and consumers wait for events at the same time; if there are more,
   * they take turns. Default: 4 in browsers and in edge workers that open only six connections to a
   * server, and otherwise no maximum.
   */
  liveRequestsMax?: number | undefined
}

export interface CheckedWebOptions extends CommonOptions {
  fetch: WatchedFetch
  liveRequestsMax: number
}

/** Leaves two connections for everything else. */
const liveRequestsOfBrowsers = 4

/** Throws ArgumentError for an unknown option or an invalid value. */
export function checkWebOptions(options: WebConnectOptions = {}): CheckedWebOptions {
  checkOptions(options, [
    'token',
    'deadlineMs',
    'connectTimeoutMs',
    'idempotent',
    'fetch',
    'liveRequestsMax',
    'clock',
    'random',
  ])
  const { fetch: own, liveRequestsMax } = options
  if (own !== undefined && typeof own !== 'function') {
    throw new ArgumentError(`'fetch' must be a function; got ${describeValue(own)}`)
  }
  // Browsers refuse a `fetch` that is called as a method of another object.
  const send: typeof fetch = async (...request) => (own ?? globalThis.fetch)(...request)
  return {
    ...checkCommonOptions(options),
    fetch: watchedFetch(send),
    liveRequestsMax: checkNumber('liveRequestsMax', liveRequestsMax, {
      default: opensFewConnections() ? liveRequestsOfBrowsers : Infinity,
      min: 1,
    }),
  }
}

function opensFewConnections(): boolean {
  const { navigator } = globalThis as { navigator?: { userAgent?: string } }
  return /^(Mozilla|Cloudflare)/.test(navigator?.userAgent ?? '')
}
