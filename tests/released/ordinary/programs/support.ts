/** What several programs do in the same way. */
import type { CursorApi, CursorReadOptions, EventReader, LogEvent } from '@goethe/core'

export const hourMs = 3_600_000
export const dayMs = 24 * hourMs

/** Events whose data counts from `first` to `last`. */
export function numbered(first: number, last: number): { data: number }[] {
  return Array.from({ length: last - first + 1 }, (_, index) => ({ data: first + index }))
}

export async function dataOf(reader: EventReader<{ readonly data: unknown }>): Promise<unknown[]> {
  return (await reader.toArray()).map(({ data }) => data)
}

/** Resolves with 'done', or with the code or the name of the error. */
export function endOf(work: Promise<unknown>): Promise<string> {
  return work.then(
    () => 'done',
    (error: NodeJS.ErrnoException) => error.code ?? error.name,
  )
}

/** Reads a page, commits its last event, and returns its data. */
export async function poll(cursor: CursorApi, options?: CursorReadOptions): Promise<unknown[]> {
  const page = await cursor.read(options).toArray()
  if (page.length > 0) await cursor.commit(page.at(-1)!)
  return page.map(({ data }) => data)
}

/** Handles each event in a loop, and returns the data of all. */
export async function loop(
  reader: EventReader,
  handle: (event: LogEvent) => unknown,
): Promise<unknown[]> {
  const handled: unknown[] = []
  for await (const event of reader) {
    await handle(event)
    handled.push(event.data)
  }
  return handled
}

export function gate(): { opened: Promise<void>; open(): void } {
  let open!: () => void
  const opened = new Promise<void>((resolve) => (open = resolve))
  return { opened, open }
}

interface Service {
  readonly reader: EventReader
  abort(): void
  /** Lets a busy loop go on, and tells how the loop ends. */
  end(): Promise<string>
}

/** Follows a cursor until it has committed the six orders. The loop then waits for more, or is busy with the last. */
export async function startService(cursor: CursorApi, state: 'idle' | 'busy'): Promise<Service> {
  const [stop, caughtUp, work] = [new AbortController(), gate(), gate()]
  const reader = cursor.read({ follow: true, signal: stop.signal })
  const running = loop(reader, async (event) => {
    await cursor.commit(event)
    if (event.sequence < 6) return
    setImmediate(caughtUp.open)
    if (state === 'busy') await work.opened
  })
  await Promise.race([caughtUp.opened, running])
  return {
    reader,
    abort: () => stop.abort(),
    end() {
      work.open()
      return endOf(running)
    },
  }
}
