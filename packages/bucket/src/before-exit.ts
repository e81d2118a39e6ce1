/** Uploads wait for timers that keep no process alive, so a program that runs out of work would leave them undone. */

interface Writer {
  readonly isAtRest: boolean
  rest(): Promise<void>
}

const writers = new Set<Writer>()
const busy = new WeakSet<Writer>()

/** Returns the function that takes this back. */
export function restBeforeExit(writer: Writer): () => void {
  if (writers.size === 0) process.on('beforeExit', restAll)
  writers.add(writer)
  return () => forget(writer)
}

/** The event comes again after each attempt. */
function restAll(): void {
  for (const writer of writers) {
    if (writer.isAtRest || busy.has(writer)) continue
    busy.add(writer)
    void writer.rest().then(() => busy.delete(writer))
  }
}

function forget(writer: Writer): void {
  writers.delete(writer)
  if (writers.size === 0) process.off('beforeExit', restAll)
}
