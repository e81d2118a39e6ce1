import type { EventPage, StoredEvent } from './answers.js'
import { idText } from './ids.js'
import { loadLastId } from './last-id.js'
import { logNow } from './log-time.js'
import { ServerError, call, request } from './request.js'

const retryMs = 1000
/** A response that takes longer has waited for the end of an outage. */
const promptMs = 5000

interface Follower {
  readonly streamPath: (from: string) => string
  /** The path of one page with the newest events after an id, the newest first. */
  readonly newestPath: (id: string) => string
  /** Gets the oldest event first. `isAfterGap` says that events before these were left out. */
  readonly onEvents: (events: readonly StoredEvent[], isAfterGap: boolean) => void
  readonly onProblem: (problem: string | undefined) => void
}

/**
 * Reports new events until `signal` fires. After a broken connection it continues behind the last event.
 *
 * Over HTTP/1.1, all tabs of a site share six connections, so a hidden tab gives up its stream. It may stay hidden for
 * days, and therefore catches up with one page.
 */
export async function follow(
  { streamPath, newestPath, onEvents, onProblem }: Follower,
  signal: AbortSignal,
): Promise<void> {
  const beganMs = performance.now()
  let lastId: string | undefined
  let hasFailed = false
  let wasHidden = false
  let attempt = new AbortController()
  const interrupt = (): void => attempt.abort()
  signal.addEventListener('abort', interrupt)
  document.addEventListener('visibilitychange', interrupt, { signal })
  const take = (events: readonly StoredEvent[], isAfterGap = false): void => {
    onProblem(undefined)
    lastId = events.at(-1)?.id ?? lastId
    if (events.length > 0) onEvents(events, isAfterGap)
  }
  while (!signal.aborted) {
    attempt = new AbortController()
    const interrupted = new Promise((resolve) => attempt.signal.addEventListener('abort', resolve))
    try {
      // After a reconnection, 'end' would skip the events that have come meanwhile.
      lastId ??= String(await lastIdAt(beganMs, hasFailed, signal))
      if (document.hidden) {
        wasHidden = true
        await interrupted
        continue
      }
      if (wasHidden) {
        const path = newestPath(idText(lastId))
        const { events, next } = await call<EventPage>(path, { signal: attempt.signal })
        take(events.toReversed(), next !== undefined)
        wasHidden = false
      }
      for await (const events of eventsOf(streamPath(`after:${idText(lastId)}`), attempt.signal))
        take(events)
    } catch (error) {
      hasFailed = true
      if (!attempt.signal.aborted) onProblem((error as Error).message)
    }
    await Promise.race([interrupted, new Promise((resolve) => setTimeout(resolve, retryMs))])
  }
}

/** Where the log ended at a moment of `performance.now()`. Ids are times, so the log's clock tells that after an outage. */
async function lastIdAt(
  momentMs: number,
  hasFailed: boolean,
  signal: AbortSignal,
): Promise<bigint> {
  const lastId = await loadLastId({ signal })
  if (!hasFailed && performance.now() - momentMs < promptMs) return lastId
  const id =
    (await logNow({ signal })) - BigInt(Math.ceil(performance.now() - momentMs) + 1) * 1_000_000n
  return id < lastId ? id : lastId
}

/** The events of a stream of JSON lines, as they arrive. */
async function* eventsOf(path: string, signal: AbortSignal): AsyncGenerator<StoredEvent[]> {
  const response = await request(path, { signal, accept: 'application/x-ndjson' })
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader()
  // The empty batch tells the caller that the stream is open, which clears an earlier problem.
  yield []
  let rest = ''
  for (;;) {
    const { value, done } = await reader.read()
    if (done) return
    const lines = (rest + value).split('\n')
    rest = lines.pop()!
    // Empty lines are signs of life.
    const items = lines.filter((line) => line !== '').map((line) => JSON.parse(line) as Line)
    const problem = items.find((item) => 'problem' in item)
    yield items.filter((item) => !('problem' in item)) as StoredEvent[]
    if (problem === undefined) continue
    const { message, code } = (problem as Problem).problem
    // The server only wants to identify the user again.
    if (code === 'GOETHE_CANCELLED') return
    throw new ServerError(message, code)
  }
}

interface Problem {
  readonly problem: { readonly message: string; readonly code: string }
}
type Line = StoredEvent | Problem
