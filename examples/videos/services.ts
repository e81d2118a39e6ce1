import { setTimeout as sleep } from 'node:timers/promises'

/** A call must end when its signal aborts. It can be repeated, so it must be idempotent. */
type Call<Result = void> = (id: string, signal: AbortSignal) => Promise<Result>

/** The systems that do the real work. */
export interface Services {
  transcode: Call
  /** A `fetch` of an API with a rate limit. */
  caption: Call<Response>
  publish: Call
  /** Undoes whatever `transcode` and `publish` have done. */
  remove: Call
}

/** These only wait, so that the example runs anywhere. The beginning of an id chooses a fault. */
export const simulatedServices: Services = {
  transcode: (id, signal) =>
    sleep(id.startsWith('stuck') ? 3_600_000 : 3000, undefined, { signal }),
  async caption(id, signal) {
    await sleep(5000, undefined, { signal })
    if (id.startsWith('busy'))
      return new Response(null, { status: 429, headers: { 'retry-after': '30' } })
    return new Response(null, { status: id.startsWith('silent') ? 422 : 204 })
  },
  publish: (_id, signal) => sleep(200, undefined, { signal }),
  remove: (_id, signal) => sleep(200, undefined, { signal }),
}
