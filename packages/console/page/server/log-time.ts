import { type RequestOptions, call, ignoring } from './request.js'

/** The time from which the log counts an age, in UNIX nanoseconds. The clock of the browser may be wrong. */
export async function logNow(options: RequestOptions): Promise<bigint> {
  // A server of the last release tells no time.
  const history = await call<{ nowMs?: number }>('v1/history?now=true', options).catch(
    ignoring('GOETHE_INVALID_ARGUMENT'),
  )
  return BigInt(history?.nowMs ?? Date.now()) * 1_000_000n
}
