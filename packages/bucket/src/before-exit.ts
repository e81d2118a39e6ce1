/**
 * Lets each writer *rest* when the program runs out of work: it uploads its last writes and releases the bucket.
 * Uploads wait for timers that keep no process alive, so they would otherwise be left undone.
 */

interface Writer {
  readonly isAtRest: boolean
  rest(): Promise<void>
}

const writers = new Set<Writer>()
const busy = new WeakSet<Writer>()

/** Returns the function that unregisters the writer. */
export function restBeforeExit(writer: Writer): () => void {
  if (writers.size === 0) process.on('beforeExit', restAll)
  writers.add(writer)
  return () => forget(writer)
}

/** Node.js emits `beforeExit` again after each attempt, because the attempt gave it new work. */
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
