import type { LogStatus, StoredEvent } from './answers.js'
import { ServerError, call, request } from './request.js'

const retryMs = 1000

/** Calls `onEvents` with new events until `signal` fires. After a broken connection it continues behind the last event. */
export async function follow(
  path: (from: string) => string,
  onEvents: (events: readonly StoredEvent[]) => void,
  onProblem: (problem: string | undefined) => void,
  signal: AbortSignal,
): Promise<void> {
  let from: string | undefined
  while (!signal.aborted) {
    try {
      // After a reconnection, 'end' would skip the events that have come meanwhile.
      from ??= `after:${(await call<LogStatus>('v1/status', { signal })).lastId}`
      for await (const events of eventsOf(path(from), signal)) {
        onProblem(undefined)
        const last = events.at(-1)
        if (last === undefined) continue
        from = `after:${last.id}`
        onEvents(events)
      }
    } catch (error) {
      if (signal.aborted) return
      onProblem((error as Error).message)
    }
    await new Promise((resolve) => setTimeout(resolve, retryMs))
  }
}

/** The events of a stream of JSON lines, as they arrive. */
async function* eventsOf(path: string, signal: AbortSignal): AsyncGenerator<StoredEvent[]> {
  const response = await request(path, { signal, accept: 'application/x-ndjson' })
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader()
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
